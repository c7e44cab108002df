package io.quorate.benchmarks.command;

import io.quorate.benchmarks.report.Idle;
import io.quorate.benchmarks.stores.IdleBenchmark;
import io.quorate.benchmarks.stores.Workspace;
import io.quorate.benchmarks.wire.Content;
import io.quorate.cli.ExitCode;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate bench idle}: the CPU use of an idle cluster. */
@Command(
        name = "idle",
        mixinStandardHelpOptions = true,
        description = "Starts a controller and workers as processes, leaves them idle, and reports the CPU time that"
                + " they use.")
public final class IdleCommand extends ClusterCommand {
    @Option(
            names = "--workers",
            paramLabel = "N",
            defaultValue = "4",
            description = "The number of workers, 1 to 18. Default: 4.")
    private int workers;

    @Option(
            names = "--quiet",
            paramLabel = "S",
            defaultValue = "60",
            description = "Seconds to wait before measuring. Default: 60.")
    private int settleSeconds;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            defaultValue = "60",
            description = "Seconds to measure. Default: 60.")
    private int seconds;

    @Override
    public Integer call() {
        try (Workspace workspace = workspace(1, Content.STAMP_BYTES)) {
            Idle idle = IdleBenchmark.measure(
                    workspace, workers, Duration.ofSeconds(settleSeconds), Duration.ofSeconds(seconds));
            output.print(idle.text(), idle);
            return ExitCode.OK;
        }
    }
}
