package io.quorate.client.timing;

/** The clock and the randomness that attempts use, so that tests can replace them. */
public interface CallTiming extends AutoCloseable {
    /** Monotonic time in nanoseconds. */
    long nanoTime();

    /** A random number from 0 (inclusive) to 1 (exclusive). */
    double random();

    /** Waits that long; answers false, at once, when it is closed. */
    boolean pause(long millis) throws InterruptedException;

    /** Whether it is closed: nothing more is to be sent. */
    boolean isClosed();

    /** Ends every wait, present and future. */
    @Override
    void close();
}
