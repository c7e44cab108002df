package io.quorate.platform.tls;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Permits an action at once, and then once per interval. Thread-safe. */
final class RateLimit {
    private final long intervalNanos;
    private final AtomicLong lastNanos;

    RateLimit(Duration interval) {
        this.intervalNanos = interval.toNanos();
        this.lastNanos = new AtomicLong(System.nanoTime() - intervalNanos);
    }

    boolean tryAcquire() {
        long now = System.nanoTime();
        long before = lastNanos.get();
        return now - before >= intervalNanos && lastNanos.compareAndSet(before, now);
    }
}
