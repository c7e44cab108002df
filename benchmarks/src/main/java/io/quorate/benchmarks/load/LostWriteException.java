package io.quorate.benchmarks.load;

/** An acknowledged write is missing, which invalidates the measurement. */
public final class LostWriteException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    public LostWriteException(String message) {
        super(message);
    }
}
