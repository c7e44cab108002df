package io.quorate.benchmarks;

import io.quorate.acceptance.harness.ToolCommand;
import io.quorate.benchmarks.command.CommandsCommand;
import io.quorate.benchmarks.command.JobsCommand;
import io.quorate.benchmarks.command.LargeCommand;
import io.quorate.benchmarks.command.MixCommand;
import io.quorate.benchmarks.command.PeersCommand;
import io.quorate.benchmarks.command.RecoveryCommand;
import io.quorate.benchmarks.command.ScaleCommand;
import io.quorate.benchmarks.command.SearchCommand;
import io.quorate.benchmarks.command.SizeCommand;
import io.quorate.benchmarks.command.StartupCommand;
import io.quorate.benchmarks.load.LostWriteException;
import io.quorate.platform.failure.ExitCode;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExecutionExceptionHandler;
import redis.clients.jedis.exceptions.JedisException;

/** The entry point of {@code quorate bench}. */
@Command(
        name = "quorate bench",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            MixCommand.class,
            CommandsCommand.class,
            SearchCommand.class,
            PeersCommand.class,
            LargeCommand.class,
            JobsCommand.class,
            RecoveryCommand.class,
            SizeCommand.class,
            ScaleCommand.class,
            StartupCommand.class
        },
        description = {
            "Runs benchmarks.",
            "Exit codes: 0 success, 1 could not run, 2 usage error, 3 an acknowledged write was lost."
        })
public final class BenchMain {
    /** Prints a one-line reason when a run cannot start or loses its server. */
    private static final IExecutionExceptionHandler CANNOT_RUN = (failure, command, parsed) -> {
        if (failure instanceof IllegalStateException || failure instanceof JedisException) {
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
        return ToolCommand.commandLine(new BenchMain()).setExecutionExceptionHandler(CANNOT_RUN);
    }
}
