package io.quorate.storage.store;

import org.jspecify.annotations.Nullable;

/** The store's replicas or their fenced terms cannot be determined, so the whole store is unusable. */
public final class CorruptStoreException extends StoreOpenException {
    CorruptStoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
