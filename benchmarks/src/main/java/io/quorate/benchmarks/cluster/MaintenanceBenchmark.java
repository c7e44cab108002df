package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.peers.QuorateStore;
import io.quorate.benchmarks.peers.StoreKind;
import io.quorate.benchmarks.peers.Subject;
import io.quorate.benchmarks.peers.Workspace;
import io.quorate.benchmarks.report.SummaryRow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Measures backup, drain and restore on a cluster of four workers. */
public final class MaintenanceBenchmark {
    private static final int WORKERS = 4;
    private static final String DRAINED = "w" + WORKERS;
    private static final Load WRITES = Load.parse("put:64");
    private static final Load FILL = Load.parse("put:64x16");
    private static final Duration BASELINE = Duration.ofSeconds(15);
    private static final Duration LIMIT = Duration.ofMinutes(20);
    private static final double MIN_MEGABYTES_PER_SECOND = 50;
    private static final double MAX_SLOWDOWN = 1.5;
    private static final double MAX_RESTORE_SECONDS = 300;

    private final LoadGenerator clients;
    private final double perSecond;
    private final Consumer<String> events;
    private final List<SummaryRow> goals = new ArrayList<>();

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
        try (QuorateStore cluster = new QuorateStore(workspace, WORKERS, StoreKind.PROCESSES);
                ClusterProbe view = new ClusterProbe(cluster.controller())) {
            events.accept("Filling four workers…");
            cluster.generator(Subject.QUORATE).fill();
            ClusterStatus before = view.await("healthy", LIMIT, now -> now.isHealthy(WORKERS));
            MaintenanceBenchmark upkeep =
                    new MaintenanceBenchmark(cluster.throughFirst(WORKERS - 1), perSecond, events);
            upkeep.measureTask(
                    "backup",
                    RereplicationBenchmark.mebibytes(workspace),
                    () -> cluster.run(LIMIT, "backup", "start", target(workspace)));
            cluster.run(LIMIT, "backup", "stop");
            upkeep.measureTask("drain", RereplicationBenchmark.copiedMebibytes(workspace, before, DRAINED), () -> {
                cluster.run(LIMIT, "drain", DRAINED);
                view.await(
                        "drained",
                        LIMIT,
                        now -> now.worker(DRAINED).orElseThrow().holds() == 0);
            });
            FailoverBenchmark.check(upkeep.clients);
            return upkeep.goals;
        }
    }

    /** Backs up the workspace's keys and measures their restore into a new cluster. */
    public static SummaryRow restore(Workspace workspace, Consumer<String> events) {
        events.accept("Backing up %,d keys…".formatted(workspace.keys()));
        QuorateStore lost = new QuorateStore(workspace, WORKERS, StoreKind.PROCESSES);
        try (lost) {
            lost.generator(Subject.QUORATE).fill(FILL);
            lost.run(LIMIT, "backup", "start", target(workspace));
            lost.run(LIMIT, "backup", "stop");
        }
        events.accept("Restoring…");
        try (QuorateStore cluster = new QuorateStore(workspace, WORKERS, StoreKind.PROCESSES)) {
            long beginNanos = System.nanoTime();
            cluster.run(LIMIT, "restore", target(workspace));
            double seconds = (System.nanoTime() - beginNanos) / 1e9;
            FailoverBenchmark.check(lost.through(cluster));
            return SummaryRow.atMost(
                    "Restore of %,d keys".formatted(workspace.keys()), seconds, "%.0f s", MAX_RESTORE_SECONDS);
        }
    }

    private static String target(Workspace workspace) {
        return workspace.directory().resolve("backup").toString();
    }

    private void measureTask(String name, double mebibytes, Runnable work) {
        events.accept("Measuring writes before and during the " + name + "…");
        LoadResult calm = clients.run(WRITES, new Timing(BASELINE, BASELINE, perSecond), MeasurementListener.NONE);
        events.accept(calm.text());
        TransferResult copying = TransferResult.measure(
                mebibytes, calm, span -> clients.run(WRITES, new Timing(Duration.ZERO, LIMIT, perSecond), span), work);
        events.accept(copying.meanwhile().text());
        goals.add(SummaryRow.atLeast(
                "Speed of the %s of %.0f MiB".formatted(name, mebibytes),
                copying.megabytesPerSecond(),
                "%.0f MB/s",
                MIN_MEGABYTES_PER_SECOND));
        goals.add(SummaryRow.atMost(
                "p99 write latency during the " + name + ", relative to the baseline",
                copying.slowdown(),
                "%.2f times",
                MAX_SLOWDOWN));
    }
}
