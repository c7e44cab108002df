package io.quorate.cli;

/** A verb that cannot do what it was asked; the message is one line that says what to do. */
public final class CommandFailedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    /**
     * @param exitCode of the process
     * @param message what is wrong and what to do
     */
    public CommandFailedException(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Ends the process with the exit code 1. */
    public CommandFailedException(String message) {
        this(ExitCode.FAILED, message);
    }

    /** What was asked for is wrong: the command line, a setting or an input. */
    public static CommandFailedException usage(String message) {
        return new CommandFailedException(ExitCode.USAGE, message);
    }

    /** The exit code of the process. */
    public int exitCode() {
        return exitCode;
    }
}
