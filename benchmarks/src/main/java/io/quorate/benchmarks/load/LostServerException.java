package io.quorate.benchmarks.load;

/** The server under test is unreachable or unresponsive. */
public final class LostServerException extends IllegalStateException {
    LostServerException(String message) {
        super(message);
    }

    LostServerException(String message, Throwable cause) {
        super(message, cause);
    }
}
