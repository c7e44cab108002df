package io.quorate.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the next page of a listing cannot be fetched. All keys before that page have been returned.
 *
 * <p>{@code bad-request} means that the cursor is invalid, and {@code value-too-large} that a single entry exceeds this
 * client's response limit. After a {@linkplain Refusal#retryable() retryable} error such as {@code unreached}, {@code
 * overloaded} or {@code no-leader}, the listing can be resumed from {@link #cursor}.
 *
 * <pre>{@code
 * try {
 *     client.list(options).forEach(this::process);
 * } catch (ListingEndedException ended) {
 *     ended.cursor().ifPresent(this::resumeLater);
 * }
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class ListingEndedException extends RuntimeException {
    private static final long serialVersionUID = 2L;

    private final Refusal why;
    private final @Nullable String cursor;

    /** @param cursor the cursor of the page that failed; empty for the first page */
    public ListingEndedException(Refusal why, Optional<String> cursor) {
        super(why.type() + ": " + why.detail());
        this.why = why;
        this.cursor = cursor.orElse(null);
    }

    /** Returns the error that ended the listing. */
    public Refusal why() {
        return why;
    }

    /** Returns the cursor to pass to {@link ListOptions#from(String)}; empty if the first page failed. */
    public Optional<String> cursor() {
        return Optional.ofNullable(cursor);
    }
}
