package io.quorate.benchmarks.cluster;

import io.quorate.acceptance.harness.ClusterStatus;
import io.quorate.acceptance.harness.Tasks;
import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.report.SummaryRow;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.benchmarks.wire.Content;
import io.quorate.node.cluster.ClusterControl;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Measures re-replication, backup, drain and restore on a cluster of four workers, which the workspace stops. */
public final class MaintenanceBenchmark {
    private static final int WORKERS = 4;

    /** The worker that is lost or drained. It has no clients. */
    private static final String LAST = "w" + WORKERS;

    private static final Load WRITES = Load.parse("put:64");
    private static final Load FILL = Load.parse("put:64x16");
    private static final Duration REPAIR_BASELINE = Duration.ofSeconds(10);
    private static final Duration TASK_BASELINE = Duration.ofSeconds(15);
    private static final Duration TIMEOUT = ClusterOperator.TIMEOUT;

    private final Workspace workspace;
    private final double perSecond;
    private final Consumer<String> events;
    private final QuorateStore cluster;
    private final ClusterOperator operator;
    private final LoadGenerator clients;

    /** The size of all keys and values, and of those on the last worker. */
    private final double mebibytes;

    private final double lastMebibytes;

    /**
     * Starts and fills the cluster.
     *
     * @param perSecond the total write rate; 0 for unlimited
     * @param events receives progress messages
     */
    public MaintenanceBenchmark(Workspace workspace, double perSecond, Consumer<String> events) {
        this.workspace = workspace;
        this.perSecond = perSecond;
        this.events = events;
        cluster = new QuorateStore(workspace, WORKERS, "--processes");
        operator = new ClusterOperator(cluster);
        clients = cluster.viaFirstWorkers(WORKERS - 1);
        events.accept("Filling four workers…");
        cluster.generator().fill();
        ClusterStatus status = operator.awaitHealthy();
        mebibytes = (double) workspace.keys()
                * (Content.KEY_BYTES + workspace.content().valueBytes())
                / (1 << 20);
        lastMebibytes = mebibytes * status.worker(LAST).orElseThrow().replicas() / status.count("partitions");
    }

    /** Kills a worker, and measures from when the controller has declared it down. */
    public TransferResult rereplicate() {
        LoadResult baseline = baseline("re-replication", REPAIR_BASELINE);
        events.accept("Killing " + LAST + " and waiting until it is declared down…");
        operator.run(ClusterControl::kill, LAST);
        operator.await(
                "without " + LAST,
                status -> status.worker(LAST)
                        .filter(worker -> worker.status().equals("down"))
                        .isPresent());
        events.accept("Re-replicating…");
        TransferResult transfer = measure(
                lastMebibytes,
                baseline,
                () -> operator.await("healthy again", status -> status.isHealthy(WORKERS - 1)));
        clients.verify("Quorate");
        return transfer;
    }

    public List<SummaryRow> backUpAndDrain() {
        List<SummaryRow> rows = new ArrayList<>();
        // The first one includes compiling the code for backups.
        for (String which : List.of("first", "second")) {
            Map<String, Object> request = Map.of("target", target(workspace) + "-" + which);
            BooleanSupplier isDone = () -> cluster.view().newestRestorePoint().isPresent();
            rows.addAll(
                    measure(which + " backup", mebibytes, () -> operator.perform("/admin/backup", request, isDone)));
            cluster.run(TIMEOUT, "backup", "stop");
        }
        Map<String, Object> request = Map.of("workers", List.of(LAST));
        BooleanSupplier isDone =
                () -> cluster.view().status().worker(LAST).orElseThrow().replicas() == 0;
        rows.addAll(measure("drain", lastMebibytes, () -> operator.perform("/admin/drain", request, isDone)));
        clients.verify("Quorate");
        return rows;
    }

    private List<SummaryRow> measure(String task, double size, Runnable work) {
        TransferResult transfer = measure(size, baseline(task, TASK_BASELINE), work);
        events.accept(transfer.during().text());
        return transfer.summary(task);
    }

    private LoadResult baseline(String task, Duration duration) {
        events.accept("Measuring writes before and during the " + task + "…");
        LoadResult baseline = clients.run(WRITES, new Timing(duration, duration, perSecond), MeasurementListener.NONE);
        events.accept(baseline.text());
        return baseline;
    }

    /** Keeps the clients writing until the work is done. */
    private TransferResult measure(double size, LoadResult baseline, Runnable work) {
        long startNanos = System.nanoTime();
        CompletableFuture<Double> seconds = Tasks.run(work).thenApply(_ -> (System.nanoTime() - startNanos) / 1e9);
        LoadResult during = clients.run(
                WRITES, new Timing(Duration.ZERO, TIMEOUT, perSecond), MeasurementListener.until(seconds::isDone));
        return new TransferResult(size, Tasks.join(seconds), baseline, during);
    }

    /** Backs up the workspace's keys and measures their restore into a new cluster. */
    public static SummaryRow restore(Workspace workspace, Consumer<String> events) {
        events.accept("Backing up %,d keys…".formatted(workspace.keys()));
        QuorateStore source = new QuorateStore(workspace, WORKERS, "--processes");
        try (source) {
            source.generator().fill(FILL);
            source.run(TIMEOUT, "backup", "start", target(workspace));
            source.run(TIMEOUT, "backup", "stop");
        }
        events.accept("Restoring…");
        try (QuorateStore cluster = new QuorateStore(workspace, WORKERS, "--processes")) {
            long startNanos = System.nanoTime();
            cluster.run(TIMEOUT, "restore", target(workspace));
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            source.through(cluster).verify("Quorate");
            return new SummaryRow("Restore of %,d keys".formatted(workspace.keys()), seconds, "%.0f s");
        }
    }

    private static String target(Workspace workspace) {
        return workspace.directory().resolve("backup").toString();
    }
}
