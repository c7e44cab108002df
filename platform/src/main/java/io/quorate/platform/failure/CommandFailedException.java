package io.quorate.platform.failure;

/** A command failed. The message is one line that states what happened and what to do. */
public class CommandFailedException extends Exception {
    private final int exitCode;

    public CommandFailedException(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Creates a failure with exit code 1. */
    public CommandFailedException(String message) {
        this(ExitCode.FAILED, message);
    }

    /** Creates a failure caused by invalid arguments, settings or input. */
    public static CommandFailedException usage(String message) {
        return new CommandFailedException(ExitCode.USAGE, message);
    }

    public int exitCode() {
        return exitCode;
    }
}
