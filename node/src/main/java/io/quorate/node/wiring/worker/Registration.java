package io.quorate.node.wiring.worker;

import io.quorate.core.access.AccessRules;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.node.access.Authenticator;
import io.quorate.node.wiring.Failure;
import io.quorate.node.wiring.SecureLinks;
import java.io.IOException;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Acts on what the controller responds about a worker's loop itself.
 *
 * @param onRegistered runs when the controller has accepted this run of the loop for the first time
 */
record Registration(
        WorkerDisk disk,
        Authenticator authenticator,
        SecureLinks secure,
        Runnable onRegistered,
        Consumer<Failure> onRejected,
        Consumer<Throwable> onFatal) {
    void accessChanged(AccessRules rules) {
        authenticator.updateRules(rules);
        secure.applyAccessRules(rules);
    }

    /** The controller has registered this incarnation, or raised the feature level. Returns whether that was persisted. */
    boolean registered(UUID cluster, int level) {
        Identity before = disk.identity();
        try {
            disk.registered(cluster, level);
        } catch (IOException e) {
            onFatal.accept(e);
            return false;
        }
        if (before.confirmed() != before.incarnation()) {
            onRegistered.run();
        }
        if (before.cluster().isEmpty()) {
            LoggerFactory.getLogger(Registration.class).info("Joined cluster {}", cluster);
        }
        return true;
    }

    /** The controller has permanently rejected the worker. */
    void rejected(HeartbeatResponse.Rejected rejection) {
        onRejected.accept(
                rejection.kind() == HeartbeatResponse.Rejected.Kind.OLD_COPY
                        ? new Failure.StaleDisk(rejection.detail())
                        : new Failure.Rejected(rejection.detail()));
    }
}
