package io.quorate.server.redis.protocol;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.Map;

/** A RESP reply. Its encoding depends on the protocol version. */
public sealed interface Reply {
    /** A simple string. */
    record Simple(String text) implements Reply {}

    /** An error: an upper-case prefix, then a message. */
    record Failure(String text) implements Reply {}

    record Int(long number) implements Reply {}

    record Bulk(Bytes bytes) implements Reply {}

    /** Human-readable text; a bulk string in RESP2. */
    record Verbatim(String text) implements Reply {}

    record Null() implements Reply {}

    record NullArray() implements Reply {}

    record Array(List<Reply> items) implements Reply {
        public Array {
            items = List.copyOf(items);
        }
    }

    /** A map; a flat array in RESP2. */
    record Pairs(List<Map.Entry<Reply, Reply>> items) implements Reply {
        public Pairs {
            items = List.copyOf(items);
        }
    }

    Reply OK = new Simple("OK");

    Reply QUEUED = new Simple("QUEUED");

    Reply NULL = new Null();

    Reply ONE = new Int(1);

    Reply ZERO = new Int(0);

    static Reply bulk(String text) {
        return new Bulk(Bytes.utf8(text));
    }

    static Reply flag(boolean yes) {
        return yes ? ONE : ZERO;
    }
}
