package io.quorate.benchmarks.command;

import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.report.Costs;
import io.quorate.benchmarks.stores.CostsBenchmark;
import io.quorate.benchmarks.stores.PeersWorkload;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.platform.failure.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench costs}: what one operation costs the servers. */
@Command(
        name = "costs",
        description = {
            "Reports the allocation, garbage collections, system calls, disk writes and CPU time of 'quorate up' per operation.",
            "BullMQ needs Node.js and npm. Counting all system calls needs perf, usually as root."
        })
public final class CostsCommand extends ClusterCommand {
    private static final int KEYS = 100_000;

    @Option(names = "--seconds", paramLabel = "S", description = "Seconds to measure each workload.")
    private int seconds = 20;

    @Option(names = "--warm-up", paramLabel = "S", description = "Seconds to run each workload before it is measured.")
    private int warmUp = 20;

    @Option(
            names = "--only",
            paramLabel = "NAME,…",
            split = ",",
            description = "The workloads, in order. Others are set, get, set-512 and set-100kb.")
    private List<PeersWorkload> only = List.of(PeersWorkload.SET_64X16, PeersWorkload.GET_64X16, PeersWorkload.BULLMQ);

    @Option(names = "--spread", description = "Spreads the connections over all workers. Default: all go to one.")
    private boolean spread;

    @Option(
            names = "--build",
            paramLabel = "DIR",
            description = "Measures another build: a directory that contains bin/quorate.")
    private @Nullable Path build;

    @Override
    public Integer call() throws IOException {
        requireAtLeast("--seconds", seconds, 1);
        requireAtLeast("--warm-up", warmUp, 0);
        requireAmong(PeersWorkload.MAIN, only);
        Optional<Path> launcher = Optional.ofNullable(build).map(directory -> launcher("--build", directory));
        Timing timing = new Timing(Duration.ofSeconds(warmUp), Duration.ofSeconds(seconds), 0);
        try (Workspace workspace = workspace(KEYS, VALUE_BYTES);
                CostsBenchmark benchmark = new CostsBenchmark(workspace, launcher, spread)) {
            progress(benchmark.description() + "\n\n" + Costs.HEADINGS);
            for (PeersWorkload workload : only) {
                Costs costs = benchmark.measure(workload, timing);
                output.print(costs.text(), costs);
            }
        }
        return ExitCode.OK;
    }
}
