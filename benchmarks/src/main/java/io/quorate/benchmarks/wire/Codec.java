package io.quorate.benchmarks.wire;

import java.nio.ByteBuffer;

/**
 * The client side of a protocol on one connection. Requests are numbered from 0 in the order written. Not thread-safe.
 */
public interface Codec {
    /** Writes the connection preface, if any. */
    default void writePreface(ByteBuffer out) {}

    /** Whether flow control allows another request. */
    default boolean isOpen() {
        return true;
    }

    /** Returns the maximum size of a request. */
    int requestBytes();

    /** Returns the maximum number of bytes that {@link #read} needs buffered for a response. */
    int responseBytes();

    /** Writes a read request. */
    void get(ByteBuffer out, int key);

    /** Writes a put request whose value has the given stamp. */
    void put(ByteBuffer out, int key, long stamp);

    /**
     * Consumes every complete response in the buffer.
     *
     * @param out receives protocol control frames, which are small
     */
    void read(ByteBuffer in, ByteBuffer out, ResponseListener responses);
}
