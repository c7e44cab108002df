package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.report.SummaryRow;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.node.cluster.ClusterControl;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.threads.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Measures backup, drain and restore on a cluster of four workers. */
public final class MaintenanceBenchmark {
    /** What docs/upgrade.md allows a restarted worker. */
    private static final long WARM_UP_MILLIS = 25_000;

    private static final int WORKERS = 4;
    private static final String DRAINED = "w" + WORKERS;
    private static final Load WRITES = Load.parse("put:64");
    private static final Load FILL = Load.parse("put:64x16");
    private static final Duration BASELINE = Duration.ofSeconds(15);
    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    private final LoadGenerator clients;
    private final double perSecond;
    private final Consumer<String> events;
    private final List<SummaryRow> summaryRows = new ArrayList<>();

    private MaintenanceBenchmark(LoadGenerator clients, double perSecond, Consumer<String> events) {
        this.clients = clients;
        this.perSecond = perSecond;
        this.events = events;
    }

    /**
     * Starts and fills a cluster, then measures a backup and a drain under write load.
     *
     * @param perSecond the total write rate; 0 for unlimited
     * @param events receives progress messages
     */
    public static List<SummaryRow> measure(Workspace workspace, double perSecond, Consumer<String> events) {
        try (QuorateStore cluster = new QuorateStore(workspace, WORKERS, "--processes");
                ClusterProbe probe = new ClusterProbe(cluster.controller())) {
            events.accept("Filling four workers…");
            cluster.generator().fill();
            ClusterStatus before = probe.await("healthy", TIMEOUT, now -> now.isHealthy(WORKERS));
            MaintenanceBenchmark benchmark =
                    new MaintenanceBenchmark(cluster.viaFirstWorkers(WORKERS - 1), perSecond, events);
            // The first one includes compiling the code for backups.
            for (String which : List.of("first", "second")) {
                benchmark.measureTask(
                        which + " backup",
                        RereplicationBenchmark.mebibytes(workspace),
                        () -> probe.perform(
                                "/admin/backup",
                                Map.of("target", target(workspace) + "-" + which),
                                TIMEOUT,
                                probe::isBackedUp));
                cluster.run(TIMEOUT, "backup", "stop");
            }
            benchmark.measureTask(
                    "drain",
                    RereplicationBenchmark.copiedMebibytes(workspace, before, DRAINED),
                    () -> probe.perform(
                            "/admin/drain",
                            Map.of("workers", List.of(DRAINED)),
                            TIMEOUT,
                            () -> probe.status().worker(DRAINED).orElseThrow().replicas() == 0));
            benchmark.clients.verify("Quorate");
            return benchmark.summaryRows;
        }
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

    /** Restarts each worker of {@code up --processes} in turn, as in a rolling upgrade. */
    public static void restartWorkers(QuorateStore cluster) {
        ClusterControl control = new ClusterControl(new ClusterDirectory(cluster.data()));
        try (ClusterProbe probe = new ClusterProbe(cluster.controller())) {
            for (int worker = 1; worker <= cluster.workers(); worker++) {
                control.stop("w" + worker);
                control.start("w" + worker);
                ClusterProbe.poll(
                        "The restart of w" + worker,
                        TIMEOUT,
                        () -> probe.status().isHealthy(cluster.workers()));
                Pause.millis(WARM_UP_MILLIS);
            }
        } catch (CommandFailedException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    private static String target(Workspace workspace) {
        return workspace.directory().resolve("backup").toString();
    }

    private void measureTask(String name, double mebibytes, Runnable work) {
        events.accept("Measuring writes before and during the " + name + "…");
        LoadResult baseline = clients.run(WRITES, new Timing(BASELINE, BASELINE, perSecond), MeasurementListener.NONE);
        events.accept(baseline.text());
        TransferResult transfer = TransferResult.measure(
                mebibytes,
                baseline,
                listener -> clients.run(WRITES, new Timing(Duration.ZERO, TIMEOUT, perSecond), listener),
                work);
        events.accept(transfer.during().text());
        summaryRows.add(new SummaryRow(
                "Speed of the %s of %.0f MiB".formatted(name, mebibytes), transfer.megabytesPerSecond(), "%.0f MB/s"));
        summaryRows.add(new SummaryRow(
                "p99 write latency during the " + name + ", relative to the baseline",
                transfer.slowdown(),
                "%.2f times"));
    }
}
