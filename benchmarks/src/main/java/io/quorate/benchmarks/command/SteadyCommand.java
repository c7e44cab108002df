package io.quorate.benchmarks.command;

import io.quorate.benchmarks.cluster.DiskUsage;
import io.quorate.benchmarks.load.Load;
import io.quorate.benchmarks.load.LoadGenerator;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.load.MeasurementListener;
import io.quorate.benchmarks.load.Timing;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.platform.failure.ExitCode;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench steady}: sustained load on far more data than fits into memory. */
@Command(
        name = "steady",
        description = {
            "Fills a default cluster with values of 4 KiB, and then writes and reads random keys without a pause.",
            "Reports the throughput and latency of each minute, and the memory and disk space in use."
        })
public final class SteadyCommand extends ClusterCommand {
    private static final int WORKERS = 4;
    private static final Duration MAX_COMPACTION_WAIT = Duration.ofMinutes(3);
    private static final List<Load> LOADS = List.of(Load.WRITES, Load.READS);
    private static final Timing HALF_MINUTE = new Timing(Duration.ZERO, Duration.ofSeconds(30), 0);

    @Option(names = "--fill-mib", paramLabel = "N", description = "MiB of values to write, each to three replicas.")
    private int fillMebi = 3840;

    @Option(names = "--minutes", paramLabel = "N", description = "The duration.")
    private int minutes = 10;

    @Override
    public Integer call() {
        requireAtLeast("--minutes", minutes, 1);
        requireBetween("--fill-mib", fillMebi, 1, MAX_FILL_MEBI);
        try (Workspace workspace = largeWorkspace(fillMebi);
                QuorateStore cluster = new QuorateStore(workspace, WORKERS)) {
            progress("Writing %,d keys…".formatted(workspace.keys()));
            LoadGenerator clients = cluster.generator();
            clients.fill();
            progress("Waiting for compactions to finish…");
            cluster.awaitIdle(MAX_COMPACTION_WAIT);
            for (int minute = 1; minute <= minutes; minute++) {
                for (Load load : LOADS) {
                    LoadResult result = clients.run(load, HALF_MINUTE, MeasurementListener.NONE);
                    long memoryMebi = cluster.memoryBytes() >> 20;
                    output.print("%2d  %s   %,d MiB".formatted(minute, result.text(), memoryMebi), result);
                }
            }
            progress("%,d MiB on disk".formatted(DiskUsage.bytes(cluster.data()) >> 20));
            clients.verify("Quorate");
        }
        return ExitCode.OK;
    }
}
