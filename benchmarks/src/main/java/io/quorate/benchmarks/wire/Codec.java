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

    /** Returns the maximum number of bytes that {@link #read} needs buffered for a response with this many keys. */
    int responseBytes(int keys);

    /** Writes a read request. */
    void get(ByteBuffer out, int key);

    /** Writes a put request whose value has the given stamp. */
    void put(ByteBuffer out, int key, long stamp);

    /** Writes a scan of {@code count} keys and values, starting at the key's block of 100. */
    void scan(ByteBuffer out, int key, int count);

    /**
     * Consumes every complete response in the buffer.
     *
     * @param out receives protocol control frames, which are small
     */
    void read(ByteBuffer in, ByteBuffer out, ResponseListener responses);
}
