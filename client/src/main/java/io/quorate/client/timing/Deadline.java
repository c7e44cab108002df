package io.quorate.client.timing;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The monotonic time after which no attempt is started. */
public record Deadline(long atNanos) {
    public static Deadline in(Duration time, long nowNanos) {
        return new Deadline(nowNanos + time.toNanos());
    }

    /** Returns the remaining time, rounded down and at least 0. */
    public long remainingMillis(long nowNanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(atNanos - nowNanos));
    }
}
