package io.quorate.core.message;

import io.quorate.api.Partitioner;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.NodeController;
import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.cluster.WorkerAddress;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A worker's report to the controller, sent every HEARTBEAT_INTERVAL and immediately after a failure. The component
 * names are JSON member names, here and in the nested records, so they must not change.
 *
 * @param cluster the cluster UUID stored on the worker's disk; empty for a new disk
 * @param incarnation increased and synced at every startup; at least 1
 * @param zone placement spreads replicas across zones; may be empty
 * @param draining whether the worker is shutting down and transferring its leaderships
 * @param writeQuorum WRITE_QUORUM, if it is set on this worker
 * @param wallMillis the worker's wall clock
 * @param mapVersion the version of the worker's partition map
 * @param quietMillis how long beyond HEARTBEAT_INTERVAL an idle worker may delay its next heartbeat; 0 while busy
 * @param sequence numbers the heartbeats of this incarnation, from 1
 * @param full whether {@code reports} lists every replica on the worker
 * @param reports the replicas that changed since the last acknowledged heartbeat
 * @param unreachable the workers whose peer port refuses connections
 * @param stalled the partitions led by this worker that have not reached their quorum for a second
 * @param stopped the disk's last incarnation that shut down gracefully, and so cannot still be running; 0 if none
 * @param diskLow whether the disk is nearly full, so that the worker rejects writes that add data
 * @param accessVersion the version of the worker's access rules
 * @param loops the number of loops of the worker's process; its disk has no replicas of any further loop
 * @param partitioner PARTITIONER, if it is set on this worker
 * @param health present about once a second, unless the worker is idle
 * @param awaitsProfile whether it was started with REDIS_PROFILE, and has not yet seen the profile in the cluster
 * @param wantedDatabase the REDIS_DATABASE that it was started with, until it has seen that in the cluster
 * @param controller present for the first loop of a node of {@code quorate serve}
 */
public record Heartbeat(
        String worker,
        Optional<UUID> cluster,
        UUID disk,
        long incarnation,
        WorkerAddress address,
        String zone,
        boolean draining,
        Optional<Integer> writeQuorum,
        long wallMillis,
        long mapVersion,
        long quietMillis,
        long sequence,
        boolean full,
        List<PartitionReport> reports,
        List<String> unreachable,
        List<Integer> stalled,
        Software software,
        long stopped,
        boolean diskLow,
        long accessVersion,
        Watermark watermark,
        int loops,
        Optional<Partitioner> partitioner,
        Optional<HealthReport> health,
        boolean awaitsProfile,
        Optional<Integer> wantedDatabase,
        Optional<NodeController> controller) {
    public Heartbeat {
        reports = List.copyOf(reports);
        unreachable = List.copyOf(unreachable);
        stalled = List.copyOf(stalled);
    }

    public Member member() {
        return new Member(worker, disk);
    }
}
