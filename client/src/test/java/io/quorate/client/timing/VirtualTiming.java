package io.quorate.client.timing;

import java.util.concurrent.TimeUnit;

/** A clock that advances only during pauses, with a random number that is always 0. */
public final class VirtualTiming implements CallTiming {
    private long nowNanos = 5_000_000_000L;
    private boolean closed;

    @Override
    public long nanoTime() {
        return nowNanos;
    }

    @Override
    public double random() {
        return 0;
    }

    @Override
    public boolean pause(long millis) {
        pass(millis);
        return !closed;
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    /** Advances the clock. */
    public void pass(long millis) {
        nowNanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Override
    public void close() {
        closed = true;
    }
}
