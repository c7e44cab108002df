package io.quorate.cli.migrate;

import java.io.IOException;

/** A server cannot be used at the moment. The message is a clause without a final period. */
public final class UnavailableException extends IOException {
    UnavailableException(String message) {
        super(message);
    }
}
