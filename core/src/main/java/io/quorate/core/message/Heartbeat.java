package io.quorate.core.message;

import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.cluster.WorkerAddress;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What a worker tells the controller every HEARTBEAT_INTERVAL, and at once when something is wrong.
 *
 * @param worker the worker's id
 * @param cluster the cluster named on its disk; empty for a new disk
 * @param disk the disk's UUID
 * @param incarnation raised and synced at each start, from 1
 * @param address where the worker is reached
 * @param zone placement keeps replicas in different zones; may be empty
 * @param draining whether the worker is about to stop and gives its leaderships away
 * @param writeQuorum the value of WRITE_QUORUM, if it was set on this worker
 * @param wallMillis the worker's wall clock
 * @param mapVersion the version of the worker's map
 * @param quietMillis how long beyond HEARTBEAT_INTERVAL the worker stays silent unless it has news; 0 while it works
 * @param sequence counts this incarnation's heartbeats, from 1
 * @param full whether {@code reports} has every partition held, so that one that is missing is not held
 * @param reports partitions that changed since the last heartbeat that was answered
 * @param unreachable workers whose peer port refuses connections
 * @param stalled partitions whose leader here has not reached its quorum for a second
 * @param software what the worker runs
 * @param stopped the last incarnation of this disk that stopped in order, so that nothing runs as it any more; 0 if
 *     none did
 * @param diskLow whether the disk is nearly full, so that the worker refuses writes that add data
 * @param accessVersion the version of the worker's rules of access
 * @param watermark how far the disk has advanced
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
        Watermark watermark) {
    public Heartbeat {
        reports = List.copyOf(reports);
        unreachable = List.copyOf(unreachable);
        stalled = List.copyOf(stalled);
    }

    /** The worker on the disk that it reports. */
    public Member member() {
        return new Member(worker, disk);
    }
}
