package io.quorate.benchmarks.cluster;

import io.quorate.acceptance.harness.ClusterStatus;
import io.quorate.acceptance.harness.Tasks;
import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.benchmarks.wire.Content;
import io.quorate.node.cluster.ClusterControl;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Measures re-replication under write load, after one of four workers is killed. */
public final class RepairBenchmark {
    private static final int WORKERS = 4;

    /** The worker that is lost. It has no clients. */
    private static final String LAST = "w" + WORKERS;

    private static final Timing BASELINE = new Timing(Duration.ofSeconds(10), Duration.ofSeconds(10));
    private static final Timing UNTIL_REPAIRED = new Timing(Duration.ZERO, ClusterOperator.TIMEOUT);

    private RepairBenchmark() {}

    /**
     * Starts and fills a cluster, kills a worker, and measures from when the controller has declared it down.
     *
     * @param events receives progress messages
     */
    public static TransferResult measure(Workspace workspace, Consumer<String> events) {
        try (QuorateStore cluster = new QuorateStore(workspace, WORKERS, "--processes")) {
            ClusterOperator operator = new ClusterOperator(cluster);
            LoadGenerator clients = cluster.viaFirstWorkers(WORKERS - 1);
            events.accept("Filling four workers…");
            cluster.generator().fill();
            double mebibytes = mebibytesOfLast(workspace, operator.awaitHealthy());
            LoadResult baseline = clients.run(Load.WRITES, BASELINE, MeasurementListener.NONE);
            events.accept(baseline.text());

            events.accept("Killing " + LAST + ", and re-replicating once it is declared down…");
            operator.run(ClusterControl::kill, LAST);
            operator.await("without " + LAST, RepairBenchmark::isLastDown);
            long startNanos = System.nanoTime();
            CompletableFuture<Double> seconds = Tasks.run(
                            () -> operator.await("healthy again", status -> status.isHealthy(WORKERS - 1)))
                    .thenApply(_ -> (System.nanoTime() - startNanos) / 1e9);
            LoadResult during = clients.run(Load.WRITES, UNTIL_REPAIRED, MeasurementListener.until(seconds::isDone));
            TransferResult transfer = new TransferResult(mebibytes, Tasks.join(seconds), baseline, during);
            clients.verify("Quorate");
            return transfer;
        }
    }

    /** Returns the size of the keys and values on the last worker. */
    private static double mebibytesOfLast(Workspace workspace, ClusterStatus status) {
        double entryBytes = Content.KEY_BYTES + workspace.content().valueBytes();
        double allMebibytes = workspace.keys() * entryBytes / (1 << 20);
        return allMebibytes * status.worker(LAST).orElseThrow().replicas() / status.count("partitions");
    }

    private static boolean isLastDown(ClusterStatus status) {
        return status.worker(LAST)
                .filter(worker -> worker.status().equals("down"))
                .isPresent();
    }
}
