package io.quorate.client;

import io.quorate.api.Bytes;
import io.quorate.api.ScanRequest;
import java.util.Optional;

/**
 * The options of a listing.
 *
 * <pre>{@code
 * ListOptions users = ListOptions.of("user/").withValues().pageSize(100);
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 *
 * @param prefix the key prefix; empty for all keys of the database
 * @param pageSize the maximum number of keys per page, 1 to {@value io.quorate.api.ScanRequest#MAX_LIMIT}
 * @param from the cursor of an earlier page with the same prefix; empty to start at the first key
 * @param values whether to include the values
 */
public record ListOptions(Bytes prefix, int pageSize, Optional<String> from, boolean values) {
    /** The default page size. */
    public static final int PAGE_SIZE = 1_000;

    /** @throws IllegalArgumentException if the page size is out of range */
    public ListOptions {
        if (pageSize < 1 || pageSize > ScanRequest.MAX_LIMIT) {
            throw new IllegalArgumentException(
                    "the page size must be from 1 to " + ScanRequest.MAX_LIMIT + ", not " + pageSize);
        }
    }

    /** Lists the keys with this prefix from the start, without values. */
    public static ListOptions of(Bytes prefix) {
        return new ListOptions(prefix, PAGE_SIZE, Optional.empty(), false);
    }

    /** As {@link #of(Bytes)}, with the prefix in UTF-8. */
    public static ListOptions of(String prefix) {
        return of(Bytes.utf8(prefix));
    }

    /** Returns a copy that includes the values. */
    public ListOptions withValues() {
        return new ListOptions(prefix, pageSize, from, true);
    }

    /**
     * Returns a copy with this page size.
     *
     * @throws IllegalArgumentException unless it is from 1 to {@value io.quorate.api.ScanRequest#MAX_LIMIT}
     */
    public ListOptions pageSize(int keys) {
        return new ListOptions(prefix, keys, from, values);
    }

    /** Returns a copy that starts at the cursor of an earlier page. */
    public ListOptions from(String cursor) {
        return new ListOptions(prefix, pageSize, Optional.of(cursor), values);
    }
}
