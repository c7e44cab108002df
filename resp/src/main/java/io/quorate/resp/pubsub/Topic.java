package io.quorate.resp.pubsub;

import io.quorate.api.Bytes;
import io.quorate.core.access.Permissions;
import io.quorate.core.redis.Glob;
import io.quorate.core.redis.Reply;
import io.quorate.redis.command.Selectors;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a client can subscribe to. It is comparable so that names with colliding hashes cannot slow a hash table. */
public record Topic(Kind kind, Bytes name) implements Comparable<Topic> {
    /** The order is part of the wire format. */
    public enum Kind {
        CHANNEL(""),
        PATTERN("p"),
        SHARD_CHANNEL("s");

        private static final List<Kind> ALL = List.of(values());

        /** What precedes "subscribe", "unsubscribe" and "message" in commands and replies. */
        final String prefix;

        Kind(String prefix) {
            this.prefix = prefix;
        }
    }

    /** The entries of one subscription in a worker's tables. */
    static final int OVERHEAD_BYTES = 192;

    /** A pattern's entry in a {@link PatternIndex}. */
    private static final int INDEX_BYTES = 96;

    /** Estimates the memory of one subscription. */
    long memoryBytes() {
        return (long) OVERHEAD_BYTES + (kind == Kind.PATTERN ? INDEX_BYTES : 0) + name.length();
    }

    static Topic channel(Bytes name, boolean isShard) {
        return new Topic(isShard ? Kind.SHARD_CHANNEL : Kind.CHANNEL, name);
    }

    /** The prefix of all its channels. */
    public Bytes prefix() {
        return kind == Kind.PATTERN ? new Glob(name).prefix() : name;
    }

    public boolean isAllowedBy(Permissions permissions) {
        return kind == Kind.PATTERN
                ? permissions.canSubscribeToAll(prefix()) || Selectors.allowChannelPattern(permissions, name)
                : permissions.canSubscribe(name) || Selectors.allowChannel(permissions, name);
    }

    /** Returns what its subscribers receive for a message. */
    Reply message(Bytes channel, Bytes payload) {
        Reply type = Reply.bulk(kind.prefix + "message");
        return new Reply.Push(
                kind == Kind.PATTERN
                        ? List.of(type, new Reply.Bulk(name), new Reply.Bulk(channel), new Reply.Bulk(payload))
                        : List.of(type, new Reply.Bulk(channel), new Reply.Bulk(payload)));
    }

    /** Returns one byte for the kind, followed by the name. */
    Bytes encode() {
        byte[] encoded = new byte[1 + name.length()];
        encoded[0] = (byte) Kind.ALL.indexOf(kind);
        name.copyTo(encoded, 1);
        return Bytes.wrap(encoded);
    }

    static Topic decode(Bytes encoded) {
        return new Topic(Kind.ALL.get(encoded.at(0)), encoded.slice(1, encoded.length()));
    }

    // The generated methods are slow until they are compiled, and thousands of subscriptions come right after a start.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Topic that && kind == that.kind && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public int compareTo(Topic other) {
        return kind == other.kind ? name.compareTo(other.name) : kind.compareTo(other.kind);
    }
}
