package io.quorate.server.store;

import org.jspecify.annotations.Nullable;

/** A store cannot be opened; the message is one line for the person who started the process. */
public class StoreOpenException extends Exception {
    private static final long serialVersionUID = 1L;

    /**
     * @param message what is wrong, and what to do
     */
    public StoreOpenException(String message) {
        super(message);
    }

    /**
     * @param message what is wrong, and what to do
     * @param cause what the library or the file system said
     */
    public StoreOpenException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
