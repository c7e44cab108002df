package io.quorate.client.http;

import io.quorate.api.Bytes;

/** A response that is read line by line. One thread reads it; any thread may call {@link #close}. */
public interface LineStream extends AutoCloseable {
    /** The result of reading a line. */
    sealed interface Line {
        /** A line without its terminator. */
        record Complete(Bytes bytes) implements Line {}

        /** A line that exceeds the limit. Nothing can be read after it. */
        record TooLong(int limitBytes) implements Line {}

        /** The stream ended before another complete line. */
        record Ended(String detail) implements Line {}
    }

    /**
     * Blocks until the next line arrives.
     *
     * @param idleTimeoutMillis the idle timeout, after which the stream counts as ended
     */
    Line next(long idleTimeoutMillis) throws InterruptedException;

    /** Closes the connection. A blocked reader receives {@link Line.Ended}. */
    @Override
    void close();
}
