package io.quorate.benchmarks.cluster;

import io.quorate.acceptance.harness.ClusterStatus;
import io.quorate.acceptance.harness.Tasks;
import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LostServerException;
import io.quorate.benchmarks.load.LostWriteException;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.node.cluster.ClusterControl;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.node.cluster.NodeProcess;
import io.quorate.platform.threads.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Measures failover by repeatedly killing leaders under load. */
public final class FailoverBenchmark {
    private static final int WORKERS = 3;

    /** Coprime with the number of partitions, so that every partition is visited. */
    private static final int STEP = 11;

    private static final Timing LONG = new Timing(Duration.ZERO, Duration.ofHours(1));
    private static final int MAX_RECONNECTS = 10_000;
    private static final long RECONNECT_PAUSE_MILLIS = 20;

    private static final Duration WRITABLE_TIMEOUT = Duration.ofSeconds(60);

    /** The probe must succeed once before the kill, so that its connection setup is not measured. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(30);

    private final QuorateStore cluster;
    private final ClusterOperator operator;
    private volatile boolean shouldRebalance;
    private volatile boolean isOver;

    private FailoverBenchmark(QuorateStore cluster) {
        this.cluster = cluster;
        this.operator = new ClusterOperator(cluster);
    }

    /**
     * Starts a cluster and kills the leaders of {@code kills} partitions, one after another.
     *
     * @param onOutage receives each measurement
     * @throws LostWriteException if an acknowledged write is missing afterwards
     */
    public static List<Outage> kill(Workspace workspace, int kills, Consumer<Outage> onOutage) {
        List<Outage> outages = new ArrayList<>();
        try (QuorateStore cluster = new QuorateStore(workspace, WORKERS, "--processes")) {
            cluster.generator().fill();
            FailoverBenchmark benchmark = new FailoverBenchmark(cluster);
            CompletableFuture<Void> load = Tasks.run(benchmark::write);
            try {
                for (int i = 0; i < kills; i++) {
                    outages.add(benchmark.killLeader(i * STEP));
                    benchmark.shouldRebalance = true;
                    onOutage.accept(outages.getLast());
                }
            } finally {
                benchmark.isOver = true;
            }
            Tasks.join(load);
            cluster.generator().verify("Quorate");
        }
        return outages;
    }

    /** Spreads the connections over the workers that respond, again after each loss and each return of one. */
    private void write() {
        for (int i = 0; i < MAX_RECONNECTS && !isOver; i++) {
            shouldRebalance = false;
            try {
                cluster.throughLiveWorkers()
                        .run(Load.WRITES, LONG, MeasurementListener.until(() -> shouldRebalance || isOver));
            } catch (LostServerException lost) {
                Pause.millis(RECONNECT_PAUSE_MILLIS);
            }
        }
    }

    /**
     * Kills the partition's leader with SIGKILL and restarts it. The cluster is healthy before and on return.
     *
     * @param partition taken modulo the number of partitions
     */
    private Outage killLeader(int partition) {
        ClusterStatus before = operator.awaitHealthy();
        int affected = partition % before.count("partitions");
        String victim = Objects.requireNonNull(before.leaders().get(affected));
        long incarnation = incarnation(before, victim);
        Duration unwritable;
        try (WriteProbe writes = new WriteProbe(others(victim), affected, before.count("partitions"))) {
            writes.timeUntilAcknowledged(PROBE_TIMEOUT);
            destroy(victim);
            unwritable = writes.timeUntilAcknowledged(WRITABLE_TIMEOUT);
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

    private void destroy(String worker) {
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
