package io.quorate.benchmarks.cluster;

import io.quorate.acceptance.harness.Tasks;
import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LostServerException;
import io.quorate.benchmarks.load.LostWriteException;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.platform.threads.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Measures failover by repeatedly killing leaders under load. */
public final class FailoverBenchmark {
    private static final int WORKERS = 3;

    /** Coprime with the number of partitions, so that every partition is visited. */
    private static final int STEP = 11;

    private static final Timing LONG = new Timing(Duration.ZERO, Duration.ofHours(1), 0);
    private static final int MAX_RECONNECTS = 10_000;
    private static final long RECONNECT_PAUSE_MILLIS = 20;

    private volatile boolean shouldRebalance;
    private volatile boolean isOver;

    private FailoverBenchmark() {}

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
            LeaderKiller killer = new LeaderKiller(cluster);
            FailoverBenchmark benchmark = new FailoverBenchmark();
            CompletableFuture<Void> load = Tasks.run(() -> benchmark.write(cluster));
            try {
                for (int i = 0; i < kills; i++) {
                    outages.add(killer.killLeader(i * STEP));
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
    private void write(QuorateStore cluster) {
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
}
