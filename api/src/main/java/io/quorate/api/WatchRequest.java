package io.quorate.api;

import java.util.Optional;

/**
 * A long poll for a partition's changes after a log position, in log order.
 *
 * @param partition the partition, from 0
 * @param prefix the key prefix; may be empty, and is limited to the maximum key size
 * @param after the last entry received; empty to start at the partition's current position
 * @param items the number of changes received from that entry if it was incomplete, otherwise 0
 * @param maxBytes a soft limit on the response size, which the last entry may exceed; 1 to {@link #MAX_BYTES}
 * @param waitMillis how long to wait for a change, 0 to {@link #MAX_WAIT_MILLIS}
 */
public record WatchRequest(
        int partition, Bytes prefix, Optional<Revision> after, int items, int maxBytes, int waitMillis) {
    /** The maximum response size in bytes, excluding the last entry. */
    public static final int MAX_BYTES = 1 << 20;

    /** The maximum wait, in milliseconds. */
    public static final int MAX_WAIT_MILLIS = 60_000;

    public WatchRequest {
        boolean validPosition = items >= 0
                && (items == 0 || after.filter(entry -> entry.index() > 0).isPresent());
        boolean withinLimits =
                maxBytes >= 1 && maxBytes <= MAX_BYTES && waitMillis >= 0 && waitMillis <= MAX_WAIT_MILLIS;
        if (!validPosition || !withinLimits || prefix.length() > Limits.MAX_STORED_KEY_BYTES) {
            throw new IllegalArgumentException("invalid watch request: position %s+%d, %d bytes, %d ms"
                    .formatted(after, items, maxBytes, waitMillis));
        }
    }
}
