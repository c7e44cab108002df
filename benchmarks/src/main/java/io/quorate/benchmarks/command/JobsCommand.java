package io.quorate.benchmarks.command;

import io.quorate.benchmarks.cluster.JobLossBenchmark;
import io.quorate.benchmarks.cluster.QuorateFaultTarget;
import io.quorate.benchmarks.stores.BullMq;
import io.quorate.benchmarks.stores.FaultTarget;
import io.quorate.benchmarks.stores.SentinelGroup;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.benchmarks.wire.Content;
import io.quorate.platform.failure.ExitCode;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench jobs}: counts the BullMQ jobs that are lost in failovers. */
@Command(
        name = "jobs",
        description = {
            "Runs BullMQ jobs while servers are killed and paused, on Quorate and on Valkey or Redis with Sentinel."
                    + " Counts the acknowledged jobs that never ran, and exits with 3 if Quorate has one.",
            "This takes about 5 minutes, and needs Node.js and npm."
        })
public final class JobsCommand extends ClusterCommand {

    /** The values of {@code --only}. */
    enum StoreType {
        quorate,
        redis
    }

    @Option(names = "--jobs", paramLabel = "N", description = "The minimum number of jobs.")
    private int jobs = 100_000;

    @Option(names = "--faults", paramLabel = "N", description = "The number of faults, of four kinds in turn.")
    private int faults = 8;

    @Option(names = "--only", paramLabel = "NAME,…", split = ",", description = "The stores to compare.")
    private List<StoreType> only = List.of(StoreType.values());

    @Override
    public Integer call() {
        requireAtLeast("--jobs", jobs, 1);
        requireAtLeast("--faults", faults, 1);
        int exitCode = ExitCode.OK;
        for (StoreType storeType : only) {
            boolean ours = storeType == StoreType.quorate;
            try (Workspace workspace = workspace(1, Content.STAMP_BYTES);
                    FaultTarget store = ours ? new QuorateFaultTarget(workspace) : new SentinelGroup(workspace)) {
                progress(store.description());
                BullMq.Result result = new JobLossBenchmark(store, this::progress).run(workspace, jobs, faults);
                output.print(text(storeType, result), result);
                if (ours && result.lost() > 0) {
                    exitCode = ExitCode.VIOLATION;
                }
            }
        }
        return exitCode;
    }

    private String text(StoreType storeType, BullMq.Result result) {
        return String.format(
                Locale.ROOT,
                "%s: %d faults, %,d jobs acknowledged, %,d lost, %,d duplicate runs; at most %.1f s without an acknowledgement",
                storeType,
                faults,
                result.acknowledged(),
                result.lost(),
                result.duplicates(),
                result.longestGapSeconds());
    }
}
