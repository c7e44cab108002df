package io.quorate.benchmarks;

import io.quorate.benchmarks.command.IdleCommand;
import io.quorate.benchmarks.command.LoadCommand;
import io.quorate.benchmarks.command.PeersCommand;
import io.quorate.benchmarks.command.RecoveryCommand;
import io.quorate.benchmarks.command.SizeCommand;
import io.quorate.benchmarks.command.UpkeepCommand;
import io.quorate.benchmarks.load.LostWriteException;
import io.quorate.cli.ExitCode;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExecutionExceptionHandler;

/** The entry point of {@code quorate bench} but for {@code micro}, which is JMH's. */
@Command(
        name = "quorate bench",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "VERB",
        subcommands = {
            LoadCommand.class,
            PeersCommand.class,
            IdleCommand.class,
            RecoveryCommand.class,
            UpkeepCommand.class,
            SizeCommand.class
        },
        description = {
            "Measures how fast Quorate is. 'quorate bench micro' runs JMH on single paths.",
            "Exit codes: 0 measured, 1 it could not measure, 2 the command line is wrong, 3 an acknowledged"
                    + " write was lost."
        })
public final class BenchMain {
    /** A run that cannot be made, or whose server is lost, says why in one line. */
    private static final IExecutionExceptionHandler CANNOT_RUN = (failure, command, parsed) -> {
        if (failure instanceof IllegalStateException) {
            command.getErr().println(failure.getMessage());
            return failure instanceof LostWriteException ? ExitCode.VIOLATION : ExitCode.FAILED;
        }
        throw failure;
    };

    private BenchMain() {}

    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        return new CommandLine(new BenchMain())
                .setExpandAtFiles(false)
                .setExecutionExceptionHandler(CANNOT_RUN)
                .setUsageHelpAutoWidth(true);
    }
}
