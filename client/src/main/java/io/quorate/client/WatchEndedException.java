package io.quorate.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a watch cannot continue. The type of {@link #why} is one of:
 * <ul>
 * <li>{@code position-gone}: the changes after the position are no longer retained, so the keys must be read again.
 * <li>{@code bad-request}: the position is invalid, or belongs to other partitions.
 * <li>{@code value-too-large}: an event exceeds this client's response limit.
 * <li>{@code overloaded}: this client has reached its limit of watches.
 * <li>{@code unreached} or another {@linkplain Refusal#retryable() retryable} error: the watch did not start within the
 *     deadline.
 * </ul>
 */
public final class WatchEndedException extends RuntimeException {
    private static final long serialVersionUID = 2L;

    private final Refusal why;
    private final @Nullable String position;

    /** @param position the position of the last event, or the starting position if there was no event */
    public WatchEndedException(Refusal why, Optional<String> position) {
        super(why.type() + ": " + why.detail());
        this.why = why;
        this.position = position.orElse(null);
    }

    /** Returns the error that ended the watch. */
    public Refusal why() {
        return why;
    }

    /** Returns the position of the last event, or the starting position if there was no event. */
    public Optional<String> position() {
        return Optional.ofNullable(position);
    }
}
