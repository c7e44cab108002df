package io.quorate.acceptance;

import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** The command-line setup that the torture test and the fuzzer share. */
public final class CommandLines {
    private static final int COULD_NOT_RUN = 1;

    private CommandLines() {}

    /** Returns a command line that prints a one-line reason and exits with 1 if a run cannot start on this machine. */
    public static CommandLine of(Object command) {
        return new CommandLine(command)
                .setExpandAtFiles(false)
                .setExecutionExceptionHandler(CommandLines::onFailure)
                .setUsageHelpAutoWidth(true);
    }

    private static int onFailure(Exception failure, CommandLine command, ParseResult parsed) throws Exception {
        if (failure instanceof IllegalStateException) {
            command.getErr().println(failure.getMessage());
            return COULD_NOT_RUN;
        }
        throw failure;
    }
}
