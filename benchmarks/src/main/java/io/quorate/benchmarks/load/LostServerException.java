package io.quorate.benchmarks.load;

/** The server under test is unreachable or unresponsive. */
public final class LostServerException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    LostServerException(String message) {
        super(message);
    }

    LostServerException(String message, Throwable cause) {
        super(message, cause);
    }
}
