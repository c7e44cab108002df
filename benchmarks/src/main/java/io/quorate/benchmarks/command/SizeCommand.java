package io.quorate.benchmarks.command;

import io.quorate.benchmarks.cluster.SizeBenchmark;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.platform.failure.ExitCode;
import java.util.List;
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

    @Override
    public Integer call() {
        if (keys.stream().anyMatch(count -> count < 0 || count > MAX_KEYS)
                || partitions.stream().anyMatch(count -> count < 0 || Integer.bitCount(count) > 1)) {
            throw usageError("--keys must be between 0 and " + MAX_KEYS + ", and --partitions 0 or powers of two.");
        }
        for (int count : keys.stream().filter(each -> each > 0).toList()) {
            progress("Filling three workers with %,d keys…".formatted(count));
            try (Workspace workspace = workspace(count, VALUE_BYTES)) {
                SizeBenchmark.Filled result = SizeBenchmark.measureKeys(workspace);
                output.print(result.text(), result);
            }
        }
        for (int count : partitions.stream().filter(each -> each > 0).toList()) {
            progress("Starting three workers with %,d partitions…".formatted(count));
            try (Workspace workspace = workspace(1, VALUE_BYTES)) {
                SizeBenchmark.Idle result = SizeBenchmark.measurePartitions(workspace, count);
                output.print(result.text(), result);
            }
        }
        return ExitCode.OK;
    }
}
