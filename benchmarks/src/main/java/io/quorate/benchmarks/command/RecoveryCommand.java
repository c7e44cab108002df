package io.quorate.benchmarks.command;

import io.quorate.benchmarks.cluster.FailoverBenchmark;
import io.quorate.benchmarks.cluster.Outage;
import io.quorate.benchmarks.cluster.RepairBenchmark;
import io.quorate.benchmarks.cluster.TransferResult;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.platform.failure.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench recovery}: failover time and re-replication speed. */
@Command(
        name = "recovery",
        description = {
            "Kills leaders under write load and reports the failover time.",
            "Then kills a worker permanently and reports the re-replication speed and its effect on" + " write latency."
        })
public final class RecoveryCommand extends ClusterCommand {
    private static final int KEYS = 100_000;
    private static final int LARGE_VALUE_BYTES = 4 << 10;
    private static final int MAX_FILL_MEBI = 100 << 10;

    @Option(
            names = "--kills",
            paramLabel = "N",
            description = "The number of leaders to kill, one after another; 0 skips this step.")
    private int kills = 20;

    @Option(
            names = "--fill-mib",
            paramLabel = "N",
            description = "MiB of values to write (three replicas on four workers) before a worker is killed; 0 skips"
                    + " this step.")
    private int fillMebi = 1024;

    @Override
    public Integer call() {
        requireAtLeast("--kills", kills, 0);
        requireBetween("--fill-mib", fillMebi, 0, MAX_FILL_MEBI);
        if (kills > 0) {
            progress("Starting and filling three workers…");
            try (Workspace workspace = workspace(KEYS, VALUE_BYTES)) {
                List<Outage> outages =
                        FailoverBenchmark.kill(workspace, kills, each -> output.print(each.text(), each));
                output.event("report", Outage.summary(outages));
            }
        }
        if (fillMebi > 0) {
            try (Workspace workspace = workspace(fillMebi * ((1 << 20) / LARGE_VALUE_BYTES), LARGE_VALUE_BYTES)) {
                TransferResult transfer = RepairBenchmark.measure(workspace, this::progress);
                output.print(transfer.text(), transfer);
            }
        }
        return ExitCode.OK;
    }
}
