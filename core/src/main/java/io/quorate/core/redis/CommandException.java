package io.quorate.core.redis;

/** Rejects a command during validation. The message is the error reply. */
public final class CommandException extends Exception {
    public CommandException(String message) {
        super(message, null, false, false);
    }

    public Reply.ErrorReply reply() {
        return new Reply.ErrorReply(String.valueOf(getMessage()));
    }
}
