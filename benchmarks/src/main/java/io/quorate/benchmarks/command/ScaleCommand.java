package io.quorate.benchmarks.command;

import io.quorate.acceptance.harness.ToolCommand;
import io.quorate.api.Limits;
import io.quorate.benchmarks.cluster.ScaleBenchmark;
import io.quorate.core.wire.WireLimits;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code quorate bench scale}: the control plane of large clusters, in the simulation. */
@Command(
        name = "scale",
        description = {
            "Simulates clusters of different sizes, and reports what a lost worker, an added worker and a lost zone cost.",
            "This takes some minutes, and 4 GiB of heap for 1,000 workers."
        })
public final class ScaleCommand extends ToolCommand {
    private static final int MIN_WORKERS = 6;
    private static final int PARTITIONS_PER_WORKER = 16;

    @Option(
            names = "--workers",
            paramLabel = "N,…",
            split = ",",
            description = "The cluster sizes. Each has about 16 partitions per worker.")
    private List<Integer> sizes = List.of(10, 100, 1_000);

    @Override
    public Integer call() {
        sizes.forEach(workers -> requireBetween("--workers", workers, MIN_WORKERS, WireLimits.MAX_WORKERS));
        output.event("progress", ScaleBenchmark.Result.HEADINGS);
        for (int workers : sizes) {
            int partitions =
                    Math.min(Limits.MAX_PARTITIONS, Integer.highestOneBit(workers * PARTITIONS_PER_WORKER * 3 / 2));
            new ScaleBenchmark(workers, partitions).run(result -> output.print(result.row(), result));
        }
        return ExitCode.OK;
    }
}
