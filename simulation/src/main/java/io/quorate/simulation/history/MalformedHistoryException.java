package io.quorate.simulation.history;

/** Thrown for an invalid history file. The message gives the line and the reason. */
public final class MalformedHistoryException extends RuntimeException {
    MalformedHistoryException(String message) {
        super(message);
    }

    MalformedHistoryException(RuntimeException cause) {
        super(String.valueOf(cause.getMessage()), cause);
    }

    MalformedHistoryException(long line, RuntimeException cause) {
        super("line %d: %s".formatted(line, cause.getMessage()), cause);
    }
}
