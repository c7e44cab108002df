package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.Workspace;
import java.time.Duration;
import java.util.function.Consumer;

/** Measures throughput, resource use, failover and restart of a cluster filled with the workspace's keys. */
public final class KeyCountBenchmark {
    private static final int WORKERS = 3;
    private static final Timing TIMING = new Timing(Duration.ofSeconds(5), Duration.ofSeconds(10), 0);

    private KeyCountBenchmark() {}

    /**
     * @param events receives progress messages
     * @param flags additional flags for {@code quorate up}
     */
    public static KeyCountResult measure(Workspace workspace, Consumer<String> events, String... flags) {
        try (QuorateStore cluster = new QuorateStore(workspace, WORKERS, flags)) {
            long startNanos = System.nanoTime();
            cluster.generator().fill(Load.PIPELINED_WRITES);
            double fillSeconds = (System.nanoTime() - startNanos) / 1e9;
            events.accept("%,d keys written in %.1f s".formatted(workspace.keys(), fillSeconds));
            LoadResult writes = load(cluster, Load.WRITES, events);
            LoadResult reads = load(cluster, Load.READS, events);

            long memoryBytes = cluster.memoryBytes();
            cluster.awaitIdle();
            long diskBytes = DiskUsage.bytes(cluster.data());
            Outage outage = new LeaderKiller(cluster).killLeader(0);
            events.accept(outage.text());
            cluster.restart();
            double startSeconds = cluster.startTime().toMillis() / 1e3;
            events.accept("cluster restarted in %.1f s".formatted(startSeconds));
            cluster.generator().verify("Quorate");
            return new KeyCountResult(
                    workspace.keys(), fillSeconds, writes, reads, memoryBytes, diskBytes, outage, startSeconds);
        }
    }

    private static LoadResult load(QuorateStore cluster, Load load, Consumer<String> events) {
        LoadResult result = cluster.generator().run(load, TIMING, MeasurementListener.NONE);
        events.accept(result.text());
        return result;
    }
}
