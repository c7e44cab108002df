package io.quorate.benchmarks.command;

import io.quorate.api.Limits;
import io.quorate.benchmarks.cluster.ScaleBenchmark;
import io.quorate.cli.command.Output;
import io.quorate.core.wire.WireLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code quorate bench scale}: the control plane of large clusters, in the simulation. */
@Command(
        name = "scale",
        mixinStandardHelpOptions = true,
        description = {
            "Simulates clusters of different sizes, and reports what a lost worker, an added worker and a lost zone cost.",
            "This takes some minutes, and 4 GiB of heap for 1,000 workers."
        })
public final class ScaleCommand implements Callable<Integer> {
    private static final int MIN_WORKERS = 6;
    private static final int PARTITIONS_PER_WORKER = 16;

    @Mixin
    private Output output = new Output();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--workers",
            paramLabel = "N,…",
            split = ",",
            defaultValue = "10,100,1000",
            description = "The cluster sizes. Each has about 16 partitions per worker. Default: 10,100,1000.")
    private List<Integer> sizes = new ArrayList<>();

    @Override
    public Integer call() {
        if (sizes.stream().anyMatch(workers -> workers < MIN_WORKERS || workers > WireLimits.MAX_WORKERS)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--workers must be between " + MIN_WORKERS + " and " + WireLimits.MAX_WORKERS + ".");
        }
        output.event("progress", ScaleBenchmark.Result.HEADINGS);
        for (int workers : sizes) {
            int partitions =
                    Math.min(Limits.MAX_PARTITIONS, Integer.highestOneBit(workers * PARTITIONS_PER_WORKER * 3 / 2));
            new ScaleBenchmark(workers, partitions).run(result -> output.print(result.row(), result));
        }
        return ExitCode.OK;
    }
}
