package io.quorate.core.port;

import io.quorate.core.access.AccessRules;
import io.quorate.core.backup.BackupState;
import io.quorate.core.cluster.RedisConfig;
import java.util.List;

/**
 * A request to change the cluster's metadata. It is passed unchanged from an HTTP handler, through {@link
 * ControllerService#submit}, to the active controller, which validates it and proposes a metadata record.
 */
public sealed interface AdminRequest {
    /** The error for a request whose proposal was not confirmed. After any other, nothing has changed. */
    String UNKNOWN_OUTCOME = "The change may not have been committed. Check, and try again.";

    String NOT_ACTIVE = "This controller is not active. Send the request to the active controller.";

    /** Whether a controller that awaits a salvage accepts the request. */
    default boolean allowedBeforeSalvage() {
        return switch (this) {
            case Configure _, Salvage _ -> true;
            // A recovered controller may still have a drain that was cancelled since, and its salvage may need that
            // worker.
            case Drain drain -> !drain.leave();
            case Forget _, SetAccess _, SetBackup _, SetRedis _ -> false;
        };
    }

    /** Changes REPLICAS or WRITE_QUORUM. A salvage may need a lower quorum. */
    record Configure(ControllerService.SettingChange change) implements AdminRequest {}

    /** Starts a drain, or cancels it if {@code leave} is false. */
    record Drain(List<String> workers, boolean leave) implements AdminRequest {}

    /** Removes permanently lost workers, like {@code CLUSTER FORGET} in Redis. */
    record Forget(List<String> workers) implements AdminRequest {
        public Forget {
            if (workers.isEmpty()) {
                throw new IllegalArgumentException("no workers");
            }
        }
    }

    /** Confirms the salvage plan that abandons exactly these workers. */
    record Salvage(List<String> gone) implements AdminRequest {}

    /** Replaces the access rules with their next version. */
    record SetAccess(AccessRules rules) implements AdminRequest {}

    /** Replaces the backup and restore state with its next version. */
    record SetBackup(BackupState next) implements AdminRequest {}

    /** Replaces the Redis settings. The caller has checked that their mapping hides no keys. */
    record SetRedis(RedisConfig config) implements AdminRequest {}
}
