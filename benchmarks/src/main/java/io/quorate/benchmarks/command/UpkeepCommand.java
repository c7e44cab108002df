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
        mixinStandardHelpOptions = true,
        description = {
            "Runs a backup and drains a worker under write load, and reports their speed and effect on"
                    + " write latency.",
            "Then restores many small keys into a new cluster."
        })
public final class UpkeepCommand extends ClusterCommand {
    private static final int VALUE_BYTES = 4 << 10;
    private static final int VALUES_PER_MEBI = (1 << 20) / VALUE_BYTES;
    private static final int SMALL_VALUE_BYTES = 100;
    private static final int MAX_FILL_MEBI = 100 << 10;

    @Option(
            names = "--fill-mib",
            paramLabel = "N",
            defaultValue = "1024",
            description = "MiB of values to write (three replicas on four workers); 0 skips backup and drain."
                    + " Default: 1024.")
    private int fillMebi;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Total writes per second of the 64 clients. Default: unlimited.")
    private int rate;

    @Option(
            names = "--restore-keys",
            paramLabel = "N",
            defaultValue = "10000000",
            description =
                    "The number of keys to restore, with 100-byte values; 0 skips the restore. Default: 10000000.")
    private int restoreKeys;

    @Override
    public Integer call() {
        if (rate < 0 || restoreKeys < 0 || fillMebi < 0 || fillMebi > MAX_FILL_MEBI) {
            throw usageError("--rate and --restore-keys must be at least 0, and --fill-mib between 0 and "
                    + MAX_FILL_MEBI + ".");
        }
        List<SummaryRow> summaryRows = new ArrayList<>();
        if (fillMebi > 0) {
            try (Workspace workspace = workspace(fillMebi * VALUES_PER_MEBI, VALUE_BYTES)) {
                summaryRows.addAll(MaintenanceBenchmark.measure(workspace, rate, this::progress));
            }
        }
        if (restoreKeys > 0) {
            try (Workspace workspace = workspace(restoreKeys, SMALL_VALUE_BYTES)) {
                summaryRows.add(MaintenanceBenchmark.restore(workspace, this::progress));
            }
        }
        output.print(SummaryRow.table(summaryRows), summaryRows);
        return ExitCode.OK;
    }
}
