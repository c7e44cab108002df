package io.quorate.transfer.redis;

import java.io.IOException;

/** A server cannot be used at the moment. The message is a clause without a final period. */
public final class UnavailableException extends IOException {
    public UnavailableException(String message) {
        super(message);
    }
}
