package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.node.cluster.ClusterControl;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.node.cluster.NodeProcess;
import io.quorate.platform.failure.CommandFailedException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Kills and restarts partition leaders, one at a time. */
final class LeaderKiller {
    private static final Duration WRITABLE_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration HEALTHY_TIMEOUT = Duration.ofMinutes(10);

    /** The probe must succeed once before the kill, so that its connection setup is not measured. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(30);

    private final QuorateStore cluster;
    private final ClusterProbe probe;
    private final ClusterDirectory directory;

    LeaderKiller(QuorateStore cluster, ClusterProbe probe) {
        this.cluster = cluster;
        this.probe = probe;
        this.directory = new ClusterDirectory(cluster.data());
    }

    /**
     * Kills the partition's leader with SIGKILL and restarts it. The cluster is healthy before and on return.
     *
     * @param partition taken modulo the number of partitions
     */
    Outage killLeader(int partition) {
        ClusterStatus before = awaitHealthy();
        int affected = partition % before.partitionCount();
        String victim = before.leader(affected).orElseThrow();
        long incarnation = incarnation(before, victim);
        Duration unwritable;
        try (WriteProbe writes = new WriteProbe(others(victim), affected, before.partitionCount())) {
            writes.acknowledgedAfter(System.nanoTime(), PROBE_TIMEOUT);
            kill(victim);
            unwritable = writes.acknowledgedAfter(System.nanoTime(), WRITABLE_TIMEOUT);
        }
        long startedNanos = System.nanoTime();
        start(victim);
        probe.await(
                "healthy",
                HEALTHY_TIMEOUT,
                now -> now.isHealthy(cluster.workers()) && incarnation(now, victim) > incarnation);
        return new Outage(affected, victim, unwritable.toNanos() / 1e6, (System.nanoTime() - startedNanos) / 1e6);
    }

    private ClusterStatus awaitHealthy() {
        return probe.await("healthy", HEALTHY_TIMEOUT, now -> now.isHealthy(cluster.workers()));
    }

    private static long incarnation(ClusterStatus status, String worker) {
        return status.worker(worker).map(ClusterStatus.Worker::incarnation).orElse(0L);
    }

    private List<String> others(String victim) {
        return IntStream.rangeClosed(1, cluster.workers())
                .filter(number -> !victim.equals("w" + number))
                .mapToObj(cluster::worker)
                .toList();
    }

    private void kill(String worker) {
        // Signal the process directly: running a command would add to the measured time.
        directory
                .node(worker)
                .liveProcess()
                .map(NodeProcess::pid)
                .flatMap(ProcessHandle::of)
                .orElseThrow(() -> new IllegalStateException(worker + " is not running."))
                .destroyForcibly();
    }

    private void start(String worker) {
        try {
            new ClusterControl(directory).start(worker);
        } catch (CommandFailedException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }
}
