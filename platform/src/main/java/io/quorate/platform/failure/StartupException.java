package io.quorate.platform.failure;

/** A node cannot start or must stop. The message is one line that tells the operator what to change. */
public class StartupException extends CommandFailedException {
    public StartupException(String line) {
        super(line);
    }

    public StartupException(String line, Throwable cause) {
        super(line);
        initCause(cause);
    }
}
