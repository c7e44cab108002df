package io.quorate.client;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.api.Value;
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
 * @param value empty if the listing does not include values
 * @param revision the key's revision
 * @param expiresMillis the expiry time by the cluster's clock, in milliseconds since 1970; empty without a TTL
 */
public record ListedKey(Bytes key, Optional<Value> value, Revision revision, OptionalLong expiresMillis) {}
