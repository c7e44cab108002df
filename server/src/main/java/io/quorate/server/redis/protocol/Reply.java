package io.quorate.server.redis.protocol;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.Map;

/** What a command is answered; how it is written depends on the version of the protocol. */
public sealed interface Reply {
    /** A word that says how a command went. */
    record Simple(String text) implements Reply {}

    /** Why a command was not done: a word in capitals, then a sentence. */
    record Failure(String text) implements Reply {}

    /** A whole number. */
    record Int(long number) implements Reply {}

    record Bulk(Bytes bytes) implements Reply {}

    /** Text of several lines for people. */
    record Verbatim(String text) implements Reply {}

    /** The absence of a value. */
    record Null() implements Reply {}

    /** The absence of a list. */
    record NullArray() implements Reply {}

    /** A list of replies. */
    record Array(List<Reply> items) implements Reply {
        public Array {
            items = List.copyOf(items);
        }
    }

    /** A list of pairs, which the older version of the protocol writes as one flat list. */
    record Pairs(List<Map.Entry<Reply, Reply>> items) implements Reply {
        public Pairs {
            items = List.copyOf(items);
        }
    }

    /** Redis's word for a command that was done. */
    Reply OK = new Simple("OK");

    /** Redis's word for a command that waits for EXEC. */
    Reply QUEUED = new Simple("QUEUED");

    /** The one {@link Null}. */
    Reply NULL = new Null();

    Reply ONE = new Int(1);

    Reply ZERO = new Int(0);

    /** The text as bytes. */
    static Reply bulk(String text) {
        return new Bulk(Bytes.utf8(text));
    }

    /** 1 for yes, 0 for no. */
    static Reply flag(boolean yes) {
        return yes ? ONE : ZERO;
    }
}
