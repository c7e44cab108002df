package io.quorate.storage.store;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A store cannot be opened. The message is one line that tells the operator what is wrong and what to do. */
public class StoreOpenException extends Exception {
    public StoreOpenException(String message) {
        super(message);
    }

    public StoreOpenException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    public static StoreOpenException unusable(Path directory, IOException cause) {
        return new StoreOpenException("Cannot use directory " + directory + ": " + cause, cause);
    }
}
