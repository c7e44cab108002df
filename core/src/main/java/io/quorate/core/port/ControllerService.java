package io.quorate.core.port;

import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SalvageRecord;
import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.message.HealthReport;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The operations behind a controller's HTTP API. Calls and callbacks run on the controller's event loop. */
public interface ControllerService {
    void heartbeat(Heartbeat heartbeat, Consumer<HeartbeatResponse> callback);

    /** Returns the committed partition map. */
    ClusterMap map();

    /** Returns the registered workers, sorted by ID. */
    List<WorkerView> workers();

    /** Active controller only. */
    ClusterView partitions();

    /** Returns what the cluster survives, given the current {@link #partitions}; empty on a standby. */
    Optional<Survival> survival(ClusterView view);

    /** Returns the recent events, oldest first. Active controller only. */
    List<ClusterEvent> events();

    SettingsProgress settingsProgress();

    /** Submits a request. The callback receives empty once the change is committed, or else an error message. */
    void submit(AdminRequest request, Consumer<Optional<String>> callback);

    /** Returns the predicted result of a change. Active controller only. */
    ChangePlan plan(ChangePlan.Change change);

    /** Returns what a salvage would discard now. Active controller only. */
    SalvagePlan salvagePlan();

    Maintenance maintenance();

    /**
     * Drains, salvages and other conditions that involve an operator.
     *
     * @param draining workers that are leaving and still hold needed replicas
     * @param drained workers that can be stopped
     * @param awaitsSalvage whether this controller makes no changes until a salvage is confirmed
     * @param rollbacks the salvages that may have lost writes, and the last restore; mirrors store and compare these
     *     strings
     * @param warnings conditions that persist until an operator acts, each with a remedy
     */
    record Maintenance(
            List<String> draining,
            List<String> drained,
            boolean awaitsSalvage,
            List<SalvageRecord> salvages,
            List<String> rollbacks,
            List<String> warnings) {
        public static final Maintenance NONE =
                new Maintenance(List.of(), List.of(), false, List.of(), List.of(), List.of());
    }

    RedisConfig redisConfig();

    /** Whether this controller was started with REDIS_PROFILE. */
    default boolean wantsProfile() {
        return false;
    }

    AccessRules access();

    /**
     * Updates the access rules, after all earlier updates. Calls back like {@link #submit}.
     *
     * @param change computes the next rules from the current ones
     */
    void access(UnaryOperator<AccessRules> change, Consumer<Optional<String>> callback);

    /**
     * Hashes a password off the event loop.
     *
     * @param known hashes to reuse if one belongs to the password, so that setting it again closes no connection
     */
    void hash(String password, List<String> known, Consumer<String> callback);

    /** Generates a random token. */
    NewToken newToken();

    /**
     * A newly generated token.
     *
     * @param id its public identifier
     * @param secret the credential, which is returned to the client and never stored
     * @param hash the stored digest of the secret
     */
    record NewToken(String id, String secret, String hash) {
        /** Keeps the secret out of logs. */
        @Override
        public String toString() {
            return "token " + id;
        }
    }

    ControllerStatus status();

    /** A change to the cluster's settings. An empty component leaves its setting unchanged. */
    record SettingChange(Optional<Integer> replicas, Optional<Integer> writeQuorum) {}

    /**
     * The rollout of the cluster's settings to the partitions.
     *
     * @param inForce the effective settings, which the partitions currently use
     * @param behind the number of partitions that have not adopted the latest settings
     * @param waitsFor a description of what blocks all of them; empty if at least one can proceed
     */
    record SettingsProgress(List<InForce> inForce, int behind, String waitsFor) {
        /** The number of partitions that use these settings. */
        public record InForce(int replicas, int writeQuorum, int partitions) {}
    }

    /**
     * The status of a worker.
     *
     * @param degraded the cause, and what has become of its leaders
     * @param busy the busy partitions that it leads
     * @param voter whether its node's controller is in the group; empty if it is not a node of a cluster that grows by itself
     */
    record WorkerView(
            String worker,
            WorkerAddress address,
            UUID disk,
            long incarnation,
            String zone,
            Status status,
            long lastHeartbeatMillisAgo,
            double phi,
            long clockSkewMillis,
            int leads,
            int holds,
            Software software,
            boolean diskLow,
            Optional<String> degraded,
            boolean diskIsSlow,
            List<HealthReport.PartitionLoad> busy,
            Optional<Boolean> voter) {
        /** The liveness of a worker. */
        public enum Status {
            /** Heartbeats are arriving. */
            UP,
            /** It has probably failed, so other replicas take over as leaders. */
            SUSPECTED,
            /** No heartbeat has arrived for HEARTBEAT_TIMEOUT, so its replicas are replaced. */
            DOWN,
            /** It is shutting down or being drained. */
            DRAINING
        }
    }

    /** All partitions, with the counts of unhealthy ones. */
    record ClusterView(
            List<PartitionView> partitions,
            int replicas,
            int writeQuorum,
            int underReplicated,
            int leaderless,
            int moving,
            long mapVersion) {}

    /**
     * One partition, with the members that {@code GET /partitions} has for it.
     *
     * @param leader the elected leader's worker, if any
     * @param state {@code healthy}, {@code electing}, {@code under-replicated}, {@code moving} or {@code stuck}
     * @param detail the cause if the partition is unhealthy, otherwise empty
     */
    record PartitionView(
            int partition,
            long term,
            Optional<String> leader,
            boolean established,
            String state,
            String detail,
            List<ReplicaView> replicas,
            List<ReplicaView> learners) {}

    /**
     * One replica of a partition.
     *
     * @param lag the number of entries by which it trails the leader; -1 if unknown
     * @param healthy whether its worker is up and it follows or leads in the current term
     * @param snapshotPercent the progress of a snapshot transfer; -1 if there is none
     */
    record ReplicaView(String worker, long commitIndex, long lag, boolean healthy, int snapshotPercent) {}

    /**
     * The status of a controller.
     *
     * @param activeController the HTTP address of the active controller, if known
     * @param checks the result of each readiness check, by name
     * @param clusterLevel the cluster's feature level
     * @param controllers the release of each controller as of the last probe, by ID
     * @param open whether a node is reachable from other machines while authentication is not required
     */
    record ControllerStatus(
            String controller,
            boolean active,
            Optional<String> activeController,
            Optional<UUID> cluster,
            int workersUp,
            int workersRegistered,
            SequencedMap<String, Boolean> checks,
            Software software,
            int clusterLevel,
            SortedMap<String, Software> controllers,
            boolean open) {
        public boolean ready() {
            return checks.values().stream().allMatch(holds -> holds);
        }
    }
}
