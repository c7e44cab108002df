package io.quorate.resp.stats;

import io.quorate.core.activity.MigrationState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects a worker's {@link MigrationState} for the metrics and the console. Thread-safe. */
public final class Migrations {
    /** A migration reports every second. */
    private static final long REPORT_NANOS = 5_000_000_000L;

    private static final int MAX_REPORTS = 256;

    private record Received(MigrationState.Report report, long nanos) {}

    private final Map<Long, Received> byClient = new TreeMap<>();
    private final Map<Integer, List<Integer>> readOnly = new TreeMap<>();

    public synchronized void report(long client, MigrationState.Report report) {
        if (byClient.size() < MAX_REPORTS) {
            byClient.put(client, new Received(report, System.nanoTime()));
        }
    }

    public synchronized void readOnly(int partition, List<Integer> databases) {
        readOnly.compute(partition, (_, _) -> databases.isEmpty() ? null : databases);
    }

    public synchronized MigrationState state() {
        byClient.values().removeIf(each -> System.nanoTime() - each.nanos() > REPORT_NANOS);
        return new MigrationState(
                byClient.values().stream().map(Received::report).toList(),
                readOnly.values().stream()
                        .flatMap(List::stream)
                        .distinct()
                        .sorted()
                        .toList());
    }
}
