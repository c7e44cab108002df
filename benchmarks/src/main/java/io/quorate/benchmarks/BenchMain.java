package io.quorate.benchmarks;

import io.quorate.benchmarks.command.IdleVerb;
import io.quorate.benchmarks.command.LoadVerb;
import io.quorate.benchmarks.command.PeersVerb;
import io.quorate.benchmarks.command.RecoveryVerb;
import io.quorate.benchmarks.command.SizeVerb;
import io.quorate.benchmarks.command.UpkeepVerb;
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
            LoadVerb.class,
            PeersVerb.class,
            IdleVerb.class,
            RecoveryVerb.class,
            UpkeepVerb.class,
            SizeVerb.class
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
            return failure instanceof LostWriteException ? ExitCode.VIOLATION : ExitCode.REFUSED;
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
