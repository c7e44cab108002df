package io.quorate.benchmarks.cluster;

import io.quorate.acceptance.harness.ClusterStatus;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.node.cluster.ClusterControl;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.node.cluster.NodeProcess;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Kills and restarts partition leaders, one at a time. */
final class LeaderKiller {
    private static final Duration WRITABLE_TIMEOUT = Duration.ofSeconds(60);

    /** The probe must succeed once before the kill, so that its connection setup is not measured. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(30);

    private final QuorateStore cluster;
    private final ClusterOperator operator;

    LeaderKiller(QuorateStore cluster) {
        this.cluster = cluster;
        this.operator = new ClusterOperator(cluster);
    }

    /**
     * Kills the partition's leader with SIGKILL and restarts it. The cluster is healthy before and on return.
     *
     * @param partition taken modulo the number of partitions
     */
    Outage killLeader(int partition) {
        ClusterStatus before = operator.awaitHealthy();
        int affected = partition % before.count("partitions");
        String victim = Objects.requireNonNull(before.leaders().get(affected));
        long incarnation = incarnation(before, victim);
        Duration unwritable;
        try (WriteProbe writes = new WriteProbe(others(victim), affected, before.count("partitions"))) {
            writes.acknowledgedAfter(System.nanoTime(), PROBE_TIMEOUT);
            kill(victim);
            unwritable = writes.acknowledgedAfter(System.nanoTime(), WRITABLE_TIMEOUT);
        }
        long startedNanos = System.nanoTime();
        operator.run(ClusterControl::start, victim);
        operator.await("healthy", now -> now.isHealthy(cluster.workers()) && incarnation(now, victim) > incarnation);
        return new Outage(affected, victim, unwritable.toNanos() / 1e6, (System.nanoTime() - startedNanos) / 1e6);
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
        new ClusterDirectory(cluster.data())
                .node(worker)
                .liveProcess()
                .map(NodeProcess::pid)
                .flatMap(ProcessHandle::of)
                .orElseThrow(() -> new IllegalStateException(worker + " is not running."))
                .destroyForcibly();
    }
}
