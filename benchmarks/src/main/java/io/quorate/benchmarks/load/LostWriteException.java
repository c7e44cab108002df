package io.quorate.benchmarks.load;

/** An acknowledged write is missing, which invalidates the measurement. */
public final class LostWriteException extends IllegalStateException {
    public LostWriteException(String message) {
        super(message);
    }
}
