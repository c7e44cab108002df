package io.quorate.core.log;

import io.quorate.api.Bytes;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A Redis pub/sub message.
 *
 * @param isShard whether it was sent with SPUBLISH, whose channels are separate from the others
 * @param after the publisher's previous message if that is in another partition's log; it is delivered first
 * @param offset the bytes of the message that earlier fragments hold
 * @param totalBytes the size of the whole message. A large one is logged as consecutive fragments
 */
public record Publication(
        Bytes channel, Bytes message, boolean isShard, Optional<Predecessor> after, int offset, int totalBytes) {

    private static final int FRAGMENT_BYTES = 500 << 10;

    public Publication(Bytes channel, Bytes message, boolean isShard, Optional<Predecessor> after) {
        this(channel, message, isShard, after, 0, message.length());
    }

    public boolean isFragment() {
        return message.length() < totalBytes;
    }

    /** Divides a whole message into parts that fit into an entry. */
    public Stream<Publication> fragments() {
        return IntStream.iterate(0, from -> from == 0 || from < totalBytes, from -> from + FRAGMENT_BYTES)
                .mapToObj(from -> new Publication(
                        channel,
                        message.slice(from, Math.min(totalBytes, from + FRAGMENT_BYTES)),
                        isShard,
                        after.filter(_ -> from == 0),
                        from,
                        totalBytes));
    }

    /** The log entry that holds a publisher's previous message. */
    public record Predecessor(int partition, long index) {}

    public int bytes() {
        return channel.length() + message.length();
    }
}
