package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.platform.threads.Pause;
import java.time.Duration;

/** Measures three worker processes with many keys, or with many partitions. */
public final class SizeBenchmark {
    private static final int WORKERS = 3;
    private static final Timing TIMING = new Timing(Duration.ofSeconds(5), Duration.ofSeconds(10));
    private static final Duration IDLE = Duration.ofSeconds(30);

    /**
     * @param memoryBytes the memory of all processes after the reads
     * @param diskBytes the size of all replicas and logs
     * @param startSeconds the time from a full restart until every key is served
     */
    public record Filled(
            int keys, LoadResult writes, LoadResult reads, long memoryBytes, long diskBytes, double startSeconds) {
        public String text() {
            return "%s%n%s%n%,d MiB of memory, %,d MiB on disk; restarted in %.1f s"
                    .formatted(writes.text(), reads.text(), memoryBytes >> 20, diskBytes >> 20, startSeconds);
        }
    }

    /** @param cores the CPU use of all processes once they have settled */
    public record Idle(int partitions, double startSeconds, double cores) {
        public String text() {
            return "Ready after %.1f s; %.2f%% of a core when idle".formatted(startSeconds, 100 * cores);
        }
    }

    private SizeBenchmark() {}

    /** Fills a cluster with the workspace's keys. */
    public static Filled measureKeys(Workspace workspace) {
        try (QuorateStore cluster = new QuorateStore(workspace, WORKERS, "--processes")) {
            LoadGenerator clients = cluster.generator();
            clients.fill(Load.PIPELINED_WRITES);
            LoadResult writes = clients.run(Load.WRITES, TIMING, MeasurementListener.NONE);
            LoadResult reads = clients.run(Load.READS, TIMING, MeasurementListener.NONE);
            long memoryBytes = cluster.memoryBytes();
            cluster.awaitIdle();
            long diskBytes = DiskUsage.bytes(cluster.data());
            cluster.restart();
            clients.verify("Quorate");
            return new Filled(workspace.keys(), writes, reads, memoryBytes, diskBytes, cluster.startSeconds());
        }
    }

    /** Starts an empty cluster. */
    public static Idle measurePartitions(Workspace workspace, int partitions) {
        try (QuorateStore cluster = new QuorateStore(workspace, WORKERS, "--processes", "--partitions=" + partitions)) {
            Pause.millis(IDLE.toMillis());
            return new Idle(partitions, cluster.startSeconds(), cluster.coresDuring(IDLE));
        }
    }
}
