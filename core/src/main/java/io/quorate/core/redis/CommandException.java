package io.quorate.core.redis;

/** Rejects a command during validation. The message is the error reply. */
public final class CommandException extends Exception {

    private final boolean isLimit;

    public CommandException(String message) {
        this(message, false);
    }

    private CommandException(String message, boolean isLimit) {
        super(message, null, false, false);
        this.isLimit = isLimit;
    }

    /**
     * Rejects a command that Redis would accept. Applications do not expect that, so a transaction that contains the
     * command is discarded as a whole, and so is a script that fails with the error. The command must have changed nothing.
     */
    public static CommandException limit(String message) {
        return new CommandException(message, true);
    }

    public boolean isLimit() {
        return isLimit;
    }

    public Reply.ErrorReply reply() {
        return new Reply.ErrorReply(String.valueOf(getMessage()));
    }
}
