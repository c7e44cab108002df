package io.quorate.client;

import io.quorate.api.Bytes;
import java.util.Optional;

/**
 * The options of a watch.
 *
 * <pre>{@code
 * WatchOptions orders = WatchOptions.of("order/").from(lastPosition);
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 *
 * @param prefix the key prefix; empty for all keys of the database
 * @param from the position of an event from an earlier watch with the same prefix; empty to start now
 * @param values whether put events include the value
 */
public record WatchOptions(Bytes prefix, Optional<String> from, boolean values) {
    /** Watches the keys with this prefix from now on, including their values. */
    public static WatchOptions of(Bytes prefix) {
        return new WatchOptions(prefix, Optional.empty(), true);
    }

    /** As {@link #of(Bytes)}, with the prefix in UTF-8. */
    public static WatchOptions of(String prefix) {
        return of(Bytes.utf8(prefix));
    }

    /** Returns a copy that resumes after the event with this position. */
    public WatchOptions from(String position) {
        return new WatchOptions(prefix, Optional.of(position), values);
    }

    /** Returns a copy that omits the values. */
    public WatchOptions withoutValues() {
        return new WatchOptions(prefix, from, false);
    }
}
