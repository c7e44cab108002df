package io.quorate.benchmarks.command;

import io.quorate.benchmarks.cluster.MaintenanceBenchmark;
import io.quorate.benchmarks.report.SummaryRow;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.platform.failure.ExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench upkeep}: the speed of backup, drain and restore. */
@Command(
        name = "upkeep",
        description = {
            "Runs a backup and drains a worker under write load, and reports their speed and effect on"
                    + " write latency.",
            "Then restores many small keys into a new cluster."
        })
public final class UpkeepCommand extends ClusterCommand {

    @Option(
            names = "--fill-mib",
            paramLabel = "N",
            description = "MiB of values to write (three replicas on four workers); 0 skips backup and drain.")
    private int fillMebi = 1024;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Total writes per second of the 64 clients; 0 is unlimited.")
    private int rate;

    @Option(
            names = "--restore-keys",
            paramLabel = "N",
            description = "The number of keys to restore, with 100-byte values; 0 skips the restore.")
    private int restoreKeys = 10_000_000;

    @Override
    public Integer call() {
        requireAtLeast("--rate", rate, 0);
        requireAtLeast("--restore-keys", restoreKeys, 0);
        requireBetween("--fill-mib", fillMebi, 0, MAX_FILL_MEBI);
        List<SummaryRow> summaryRows = new ArrayList<>();
        if (fillMebi > 0) {
            try (Workspace workspace = largeWorkspace(fillMebi)) {
                summaryRows.addAll(new MaintenanceBenchmark(workspace, rate, this::progress).backUpAndDrain());
            }
        }
        if (restoreKeys > 0) {
            try (Workspace workspace = workspace(restoreKeys, VALUE_BYTES)) {
                summaryRows.add(MaintenanceBenchmark.restore(workspace, this::progress));
            }
        }
        output.print(SummaryRow.table(summaryRows), summaryRows);
        return ExitCode.OK;
    }
}
