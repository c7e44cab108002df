package io.quorate.client;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An event of a watch.
 *
 * <pre>{@code
 * switch (event) {
 *     case WatchEvent.Put put -> cache.put(put.key(), put.value().orElseThrow());
 *     case WatchEvent.Deleted deleted -> cache.remove(deleted.key());
 *     case WatchEvent.Expired expired -> cache.remove(expired.key());
 *     case WatchEvent.Progress progress -> save(progress.position());
 * }
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 */
public sealed interface WatchEvent {
    /** An opaque token from which another watch can resume after this event. */
    String position();

    /** A committed change of one key. */
    sealed interface Change extends WatchEvent {
        /** The key that changed. */
        Bytes key();

        /** The revision of the change. */
        Revision revision();

        /** The time of the change, in milliseconds since 1970. */
        long timeMillis();

        /** The time of the change. */
        default Instant time() {
            return Instant.ofEpochMilli(timeMillis());
        }

        /** The key's partition. Changes within a partition arrive in log order. */
        int partition();
    }

    /**
     * The key was written.
     *
     * @param value empty if the watch does not include values
     * @param expiresMillis the expiry time in milliseconds since 1970; empty without a TTL
     */
    record Put(
            Bytes key,
            Optional<Value> value,
            Revision revision,
            OptionalLong expiresMillis,
            long timeMillis,
            int partition,
            String position)
            implements Change {
        /** Returns the expiry time by the cluster's clock; empty without a TTL. */
        public Optional<Instant> expiresAt() {
            return expiresMillis.stream().mapToObj(Instant::ofEpochMilli).findFirst();
        }
    }

    /** A client deleted the key, which may not have existed. */
    record Deleted(Bytes key, Revision revision, long timeMillis, int partition, String position) implements Change {}

    /** The key was removed because its TTL expired. */
    record Expired(Bytes key, Revision revision, long timeMillis, int partition, String position) implements Change {}

    /**
     * A heartbeat. It is the first event of a watch, after which no change is missed, and is repeated every few seconds
     * while nothing changes.
     */
    record Progress(String position) implements WatchEvent {}
}
