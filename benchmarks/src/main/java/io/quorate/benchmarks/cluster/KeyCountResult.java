package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.load.LoadResult;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The measurements of a cluster with a given number of keys.
 *
 * @param fillSeconds the time to write all keys
 * @param memoryBytes the memory of all processes after the reads
 * @param diskBytes the size of all replicas and logs
 * @param outage a failover without other load
 * @param startSeconds the time from a full restart until every key is served
 */
public record KeyCountResult(
        int keys,
        double fillSeconds,
        LoadResult writes,
        LoadResult reads,
        long memoryBytes,
        long diskBytes,
        Outage outage,
        double startSeconds) {
    private static final double MEBI = 1 << 20;

    /** Formats the results as a Markdown table. */
    public static String table(List<KeyCountResult> all) {
        return "| Keys | Fill time | Writes/s | Write p99 | Reads/s | Read p99 | Memory | Disk | Failover time"
                + " | Catch-up time | Restart time |\n|---|---|---|---|---|---|---|---|---|---|---|\n"
                + all.stream().map(KeyCountResult::row).collect(Collectors.joining("\n"));
    }

    private String row() {
        return String.format(
                Locale.ROOT,
                "| %,d | %.1f s | %,.0f | %.1f ms | %,.0f | %.1f ms | %,.0f MiB | %,.0f MiB | %.2f s | %.1f s | %.1f s |",
                keys,
                fillSeconds,
                writes.perSecond(),
                writes.latency().p99() / 1_000,
                reads.perSecond(),
                reads.latency().p99() / 1_000,
                memoryBytes / MEBI,
                diskBytes / MEBI,
                outage.unwritableMillis() / 1_000,
                outage.syncMillis() / 1_000,
                startSeconds);
    }
}
