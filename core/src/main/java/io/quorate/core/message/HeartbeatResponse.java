package io.quorate.core.message;

import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.RedisConfig;
import java.util.Optional;
import java.util.UUID;

/** The controller's response to a heartbeat. The component and constant names appear in JSON and must not change. */
public sealed interface HeartbeatResponse {
    /**
     * @param cluster the cluster's UUID, which a new disk stores
     * @param sequence the sequence number of the heartbeat
     * @param fullReportWanted whether the next heartbeat must report every replica
     * @param map present if the worker's partition map is outdated
     * @param access present if the worker's access rules are outdated
     * @param level the cluster's feature level
     * @param degraded whether clients should use other workers
     */
    record Accepted(
            UUID cluster,
            long sequence,
            boolean fullReportWanted,
            Optional<ClusterMap> map,
            Optional<AccessRules> access,
            int level,
            boolean degraded,
            RedisConfig redis)
            implements HeartbeatResponse {}

    /** Another controller is active; its address is included if known. */
    record NotActive(Optional<String> activeController) implements HeartbeatResponse {}

    /** The cluster cannot register the worker yet. The worker should retry. */
    record NotReady(String reason) implements HeartbeatResponse {}

    /**
     * The worker is rejected permanently.
     *
     * @param detail one line for the operator
     */
    record Rejected(Kind kind, String detail) implements HeartbeatResponse {
        /** Begins the detail if the Redis profile that the worker asks for would hide keys. Workers match it. */
        public static final String PROFILE_REFUSED = "REDIS_PROFILE is refused: ";

        /** The same for REDIS_DATABASE. */
        public static final String DATABASE_REFUSED = "REDIS_DATABASE is refused: ";

        public enum Kind {
            /** The disk belongs to another cluster, or to one that is unknown to this controller. */
            OTHER_CLUSTER,
            /** Another worker with this ID is alive. */
            DUPLICATE_ID,
            /** The disk is stale, because its incarnation was seen before. The worker needs a new disk UUID. */
            OLD_COPY,
            /** WRITE_QUORUM or PARTITIONER conflicts with the cluster's setting. */
            OTHER_SETTINGS
        }
    }
}
