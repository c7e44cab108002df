package io.quorate.core.log;

import io.quorate.api.Bytes;
import java.util.Optional;

/**
 * A Redis pub/sub message.
 *
 * @param isShard whether it was sent with SPUBLISH, whose channels are separate from the others
 * @param after the publisher's previous message if that is in another partition's log; it is delivered first
 */
public record Publication(Bytes channel, Bytes message, boolean isShard, Optional<Predecessor> after) {

    /** The log entry that holds a publisher's previous message. */
    public record Predecessor(int partition, long index) {}

    public int bytes() {
        return channel.length() + message.length();
    }
}
