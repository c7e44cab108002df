package io.quorate.client.timing;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The moment from which nothing more is tried.
 *
 * @param atNanos monotonic time
 */
public record Deadline(long atNanos) {
    public static Deadline in(Duration time, long nowNanos) {
        return new Deadline(nowNanos + time.toNanos());
    }

    /** The time left in milliseconds, rounded down, at least 0. */
    public long remainingMillis(long nowNanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(atNanos - nowNanos));
    }
}
