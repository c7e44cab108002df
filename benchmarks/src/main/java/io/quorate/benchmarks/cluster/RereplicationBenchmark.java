package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.benchmarks.wire.Content;
import io.quorate.node.cluster.ClusterControl;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.platform.failure.CommandFailedException;
import java.time.Duration;
import java.util.function.Consumer;

/** Measures re-replication after one of four workers is killed. */
public final class RereplicationBenchmark {
    private static final int WORKERS = 4;
    private static final int SURVIVORS = WORKERS - 1;
    private static final String LOST = "w" + WORKERS;
    private static final double MEBI = 1 << 20;

    private static final Load WRITES = Load.parse("put:64");
    private static final Timing BASELINE = new Timing(Duration.ofSeconds(10), Duration.ofSeconds(10), 0);

    /** The controller declares a worker down after HEARTBEAT_TIMEOUT. */
    private static final Duration DOWN_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration HEALTHY_TIMEOUT = Duration.ofMinutes(20);

    private RereplicationBenchmark() {}

    /**
     * Starts and fills a cluster, kills a worker, and measures the re-replication.
     *
     * @param events receives progress messages
     */
    public static TransferResult measure(Workspace workspace, Consumer<String> events) {
        try (QuorateStore cluster = new QuorateStore(workspace, WORKERS, "--processes");
                ClusterProbe probe = new ClusterProbe(cluster.controller())) {
            events.accept("Filling four workers…");
            cluster.generator().fill();
            ClusterStatus before = probe.await("healthy", HEALTHY_TIMEOUT, now -> now.isHealthy(WORKERS));
            events.accept("Measuring baseline writes…");
            LoadGenerator clients = cluster.viaFirstWorkers(SURVIVORS);
            LoadResult baseline = clients.run(WRITES, BASELINE, MeasurementListener.NONE);
            events.accept("Killing " + LOST + " and waiting until it is declared down…");
            kill(cluster);
            probe.await("without " + LOST, DOWN_TIMEOUT, RereplicationBenchmark::isDeclaredDown);
            events.accept("Re-replicating…");
            TransferResult transfer = TransferResult.measure(
                    copiedMebibytes(workspace, before, LOST),
                    baseline,
                    listener -> clients.run(WRITES, new Timing(Duration.ZERO, HEALTHY_TIMEOUT, 0), listener),
                    () -> probe.await("healthy again", HEALTHY_TIMEOUT, now -> now.isHealthy(SURVIVORS)));
            clients.verify("Quorate");
            return transfer;
        }
    }

    private static void kill(QuorateStore cluster) {
        try {
            new ClusterControl(new ClusterDirectory(cluster.data())).kill(LOST);
        } catch (CommandFailedException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    private static boolean isDeclaredDown(ClusterStatus now) {
        return now.worker(LOST).filter(worker -> worker.status().equals("down")).isPresent();
    }

    /** Returns the size of the worker's share of the data. */
    static double copiedMebibytes(Workspace workspace, ClusterStatus before, String worker) {
        double share =
                before.worker(worker).map(ClusterStatus.Worker::replicas).orElse(0) / (double) before.partitionCount();
        return share * mebibytes(workspace);
    }

    /** Returns the total size of all keys and values. */
    static double mebibytes(Workspace workspace) {
        return (double) workspace.keys()
                * (Content.KEY_BYTES + workspace.content().valueBytes())
                / MEBI;
    }
}
