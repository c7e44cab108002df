package io.quorate.client.timing;

/** The clock and the source of jitter for retries, which tests replace. */
public interface CallTiming extends AutoCloseable {
    /** Monotonic time in nanoseconds. */
    long nanoTime();

    /** A random number from 0 (inclusive) to 1 (exclusive). */
    double random();

    /** Sleeps. Returns false as soon as the client is closed. */
    boolean pause(long millis) throws InterruptedException;

    /** Whether the client is closed. */
    boolean isClosed();

    /** Aborts all current and future pauses. */
    @Override
    void close();
}
