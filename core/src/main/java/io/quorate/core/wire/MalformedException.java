package io.quorate.core.wire;

/** The input is truncated, corrupt or in an unknown format. Decoders throw no other exception, whatever the input. */
public final class MalformedException extends RuntimeException {
    public MalformedException(String message) {
        super(message);
    }
}
