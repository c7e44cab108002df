package io.quorate.benchmarks.report;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One row of {@code bench costs}. Collections and errors are totals, and the other costs are per operation.
 *
 * @param systemCalls null if {@code perf} is missing or may not trace the server
 */
public record Costs(
        String workload,
        double perSecond,
        double allocatedBytes,
        double promotedBytes,
        long youngCollections,
        long fullCollections,
        @Nullable Double systemCalls,
        double readsAndWrites,
        double diskBytes,
        double cpuMicros,
        long errors) {
    /** The head of the Markdown table. */
    public static final String HEADINGS = """
            | Workload | Ops/s | Allocated (B/op) | Promoted (B/op) | Young collections | Full collections \
            | System calls/op | Reads and writes/op | Disk (B/op) | CPU (µs/op) | Errors |
            |---|---|---|---|---|---|---|---|---|---|---|""";

    public String text() {
        return String.format(
                Locale.ROOT,
                "| `%s` | %,.0f | %,.0f | %,.1f | %,d | %,d | %s | %.2f | %,.0f | %,.1f | %,d |",
                workload,
                perSecond,
                allocatedBytes,
                promotedBytes,
                youngCollections,
                fullCollections,
                systemCalls == null ? "needs `perf`" : String.format(Locale.ROOT, "%.2f", systemCalls),
                readsAndWrites,
                diskBytes,
                cpuMicros,
                errors);
    }
}
