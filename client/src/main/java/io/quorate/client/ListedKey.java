package io.quorate.client;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One key of a listing.
 *
 * <pre>{@code
 * for (ListedKey each : client.list(ListOptions.of(prefix).withValues())) {
 *     show(each.key(), each.value().orElseThrow());
 * }
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 *
 * @param key the key
 * @param value empty if the listing does not include values; for a collection, always its summary
 * @param revision the key's revision
 * @param expiresMillis the expiry time by the cluster's clock, in milliseconds since 1970; empty without a TTL
 */
public record ListedKey(Bytes key, Optional<Value> value, Revision revision, OptionalLong expiresMillis) {
    /** Returns the type and length of a Redis collection; empty for any other key. */
    public Optional<CollectionSummary> collection() {
        return value.flatMap(CollectionSummary::of);
    }

    /** Returns the expiry time by the cluster's clock; empty without a TTL. */
    public Optional<Instant> expiresAt() {
        return expiresMillis.stream().mapToObj(Instant::ofEpochMilli).findFirst();
    }
}
