package io.quorate.server.redis.protocol;

/** A command is not done, for a reason that lies in its arguments; the message is what the client is told. */
public final class CommandException extends Exception {
    private static final long serialVersionUID = 1;

    public CommandException(String message) {
        super(message, null, false, false);
    }

    /** What the client is told. */
    public Reply.Failure reply() {
        return new Reply.Failure(String.valueOf(getMessage()));
    }
}
