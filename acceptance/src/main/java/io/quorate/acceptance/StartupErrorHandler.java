package io.quorate.acceptance;

import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Prints a one-line reason and exits with 1 when a run cannot start on this machine. Thread-safe. */
public final class StartupErrorHandler implements IExecutionExceptionHandler {
    private static final int EXIT_CODE = 1;

    @Override
    public int handleExecutionException(Exception failure, CommandLine command, ParseResult parsed) throws Exception {
        if (failure instanceof IllegalStateException) {
            command.getErr().println(failure.getMessage());
            return EXIT_CODE;
        }
        throw failure;
    }
}
