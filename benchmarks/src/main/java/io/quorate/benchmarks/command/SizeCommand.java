package io.quorate.benchmarks.command;

import io.quorate.benchmarks.cluster.KeyCountBenchmark;
import io.quorate.benchmarks.cluster.KeyCountResult;
import io.quorate.benchmarks.report.SummaryRow;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.ResourceUsage;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.threads.Pause;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench size}: scaling with the number of keys and partitions. */
@Command(
        name = "size",
        description = {
            "Reports throughput, resource use and restart time of three-worker clusters with different"
                    + " numbers of keys.",
            "Then reports startup time and idle CPU use with different numbers of partitions."
        })
public final class SizeCommand extends ClusterCommand {
    private static final int WORKERS = 3;
    private static final long IDLE_MILLIS = 30_000;
    private static final int MAX_KEYS = 50_000_000;

    @Option(
            names = "--keys",
            paramLabel = "N,…",
            split = ",",
            description = "The key counts, with 100-byte values; 0 skips this step.")
    private List<Integer> keys = List.of(10_000, 1_000_000, 10_000_000);

    @Option(
            names = "--partitions",
            paramLabel = "N,…",
            split = ",",
            description = "The partition counts, each a power of two; 0 skips this step.")
    private List<Integer> partitions = List.of(64, 1_024, 16_384);

    @Option(names = "--memory", paramLabel = "SIZE", description = "The MEMORY setting of the workers, such as 512MiB.")
    private @Nullable String memory;

    @Override
    public Integer call() {
        if (keys.stream().anyMatch(count -> count < 0 || count > MAX_KEYS)
                || partitions.stream().anyMatch(count -> count < 0 || Integer.bitCount(count) > 1)) {
            throw usageError("--keys must be between 0 and " + MAX_KEYS + ", and --partitions 0 or powers of two.");
        }
        String[] flags =
                memory == null ? new String[] {"--processes"} : new String[] {"--processes", "--memory=" + memory};
        List<KeyCountResult> byKeys = new ArrayList<>();
        for (int count : keys.stream().filter(each -> each > 0).toList()) {
            progress("Filling three workers with %,d keys…".formatted(count));
            try (Workspace workspace = workspace(count, VALUE_BYTES)) {
                byKeys.add(KeyCountBenchmark.measure(workspace, this::progress, flags));
            }
        }
        List<SummaryRow> summaryRows = new ArrayList<>();
        for (int count : partitions.stream().filter(each -> each > 0).toList()) {
            progress("Starting three workers with %,d partitions…".formatted(count));
            try (Workspace workspace = workspace(1, VALUE_BYTES)) {
                summaryRows.addAll(measureIdle(workspace, count, flags));
            }
        }
        if (!byKeys.isEmpty()) {
            output.print(KeyCountResult.table(byKeys) + "\n", byKeys);
        }
        if (!summaryRows.isEmpty()) {
            output.print(SummaryRow.table(summaryRows), summaryRows);
        }
        return ExitCode.OK;
    }

    /** Measures the startup of a new cluster, and the CPU use of all its processes once they have settled. */
    private static List<SummaryRow> measureIdle(Workspace workspace, int count, String[] flags) {
        String[] all = Stream.concat(Stream.of("--partitions=" + count), Stream.of(flags))
                .toArray(String[]::new);
        try (QuorateStore cluster = new QuorateStore(workspace, WORKERS, all)) {
            ResourceUsage usage = new ResourceUsage(cluster.processes());
            Pause.millis(IDLE_MILLIS);
            usage.onStart();
            Pause.millis(IDLE_MILLIS);
            usage.onEnd();
            String what = "%,d partitions: ".formatted(count);
            return List.of(
                    new SummaryRow(what + "startup time", cluster.startTime().toMillis() / 1e3, "%.1f s"),
                    new SummaryRow(
                            what + "idle CPU use", 100 * (usage.micros() / 1e3) / IDLE_MILLIS, "%.2f %% of a core"));
        }
    }
}
