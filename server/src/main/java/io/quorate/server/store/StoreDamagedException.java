package io.quorate.server.store;

import org.jspecify.annotations.Nullable;

/** Nobody can say which replicas the store has, or what terms they were fenced with: it is of no use as a whole. */
public final class StoreDamagedException extends StoreOpenException {
    private static final long serialVersionUID = 1L;

    StoreDamagedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
