package io.quorate.core.message;

import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.ClusterMap;
import java.util.Optional;
import java.util.UUID;

/** The controller's answer to a heartbeat. */
public sealed interface HeartbeatResponse {
    /**
     * The heartbeat was heard.
     *
     * @param cluster the cluster's UUID, for a disk that has none yet
     * @param sequence of the heartbeat that is answered
     * @param fullReportWanted whether the next heartbeat has to report every partition
     * @param map present if the worker's map is old
     * @param access present if the worker's rules of access are old
     * @param level the cluster's feature level
     */
    record Accepted(
            UUID cluster,
            long sequence,
            boolean fullReportWanted,
            Optional<ClusterMap> map,
            Optional<AccessRules> access,
            int level)
            implements HeartbeatResponse {}

    /** Another controller is active, at this address if it is known. */
    record NotActive(Optional<String> activeController) implements HeartbeatResponse {}

    /** The cluster is not ready to register the worker, which should try again. */
    record NotReady(String reason) implements HeartbeatResponse {}

    /**
     * The worker is refused for good.
     *
     * @param kind the reason
     * @param detail one line for the person who runs the worker
     */
    record Rejected(Kind kind, String detail) implements HeartbeatResponse {
        /** Why a heartbeat is refused. */
        public enum Kind {
            /** The disk belongs to another cluster, or to one that this controller does not know. */
            OTHER_CLUSTER,
            /** Another worker with this id is alive. */
            DUPLICATE_ID,
            /** The disk is an old copy, because its incarnation was seen before. The worker needs a new disk UUID. */
            OLD_COPY,
            /** WRITE_QUORUM contradicts the cluster's setting. */
            OTHER_SETTINGS
        }
    }
}
