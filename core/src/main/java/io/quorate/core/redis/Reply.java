package io.quorate.core.redis;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A RESP reply. Its encoding depends on the protocol version. */
public sealed interface Reply {

    /** The maximum nesting of arrays, sets and maps. */
    int MAX_DEPTH = 136;

    /** An upper bound of the bytes that the type and length of a reply take. */
    int HEADER_BYTES = 12;

    /** The heap memory that an argument, or an element of a reply, takes in addition to its bytes. */
    int ELEMENT_BYTES = 48;

    Reply OK = new Simple("OK");
    Reply QUEUED = new Simple("QUEUED");
    Reply NULL = new Null();
    Reply ONE = new Int(1);
    Reply ZERO = new Int(0);

    /** A simple string. */
    record Simple(String text) implements Reply {}

    /** An error: usually an upper-case prefix, then a message. */
    record ErrorReply(String text) implements Reply {}

    record Int(long number) implements Reply {}

    record Bulk(Bytes bytes) implements Reply {}

    /** Human-readable text; a bulk string in RESP2. */
    record Verbatim(String text) implements Reply {}

    record Null() implements Reply {}

    record NullArray() implements Reply {}

    /** A Boolean; 1 or 0 in RESP2. */
    record Bool(boolean value) implements Reply {}

    /** A floating-point number as Redis prints it; a bulk string in RESP2. */
    record DoubleReply(String text) implements Reply {}

    /** An integer of any size; a bulk string in RESP2. */
    record BigNumber(String digits) implements Reply {}

    record Array(List<Reply> items) implements Reply {
        public Array {
            items = PackedReplies.immutable(items);
        }
    }

    /** A set; an array in RESP2. */
    record SetReply(List<Reply> items) implements Reply {
        public SetReply {
            items = PackedReplies.immutable(items);
        }
    }

    /** An out-of-band message; an array in RESP2. */
    record Push(List<Reply> items) implements Reply {}

    /** A map; a flat array in RESP2. */
    record MapReply(List<Map.Entry<Reply, Reply>> items) implements Reply {
        public MapReply {
            items = PackedReplies.immutable(items);
        }
    }

    /** An array of arrays of two elements, such as members with their scores; a flat array in RESP2. */
    record PairArray(List<Map.Entry<Reply, Reply>> items) implements Reply {
        public PairArray {
            items = List.copyOf(items);
        }
    }

    /** A map, such as the entries of several streams; an array of arrays of two elements in RESP2. */
    record NestedMap(List<Map.Entry<Reply, Reply>> items) implements Reply {}

    /** The replies of a JSON command that has a different one in each version of the protocol. */
    record Versioned(Reply resp2, Reply resp3) implements Reply {
        public Reply in(boolean isResp3) {
            return isResp3 ? resp3 : resp2;
        }
    }

    /** Returns each pair as an array of two elements. */
    static List<Reply> nested(List<Map.Entry<Reply, Reply>> pairs) {
        return pairs.stream()
                .<Reply>map(pair -> new Array(List.of(pair.getKey(), pair.getValue())))
                .toList();
    }

    static List<Reply> flattened(List<Map.Entry<Reply, Reply>> pairs) {
        List<Reply> items = new ArrayList<>(2 * pairs.size());
        for (Map.Entry<Reply, Reply> pair : pairs) {
            items.add(pair.getKey());
            items.add(pair.getValue());
        }
        return items;
    }

    static Reply bulk(String text) {
        return new Bulk(Bytes.utf8(text));
    }

    /** @param names one for each value, separated by spaces */
    static Reply map(String names, Reply... values) {
        String[] keys = names.split(" ", -1);
        return new MapReply(IntStream.range(0, values.length)
                .mapToObj(index -> Map.entry(bulk(keys[index]), values[index]))
                .toList());
    }

    static Reply array(Reply... items) {
        return new Array(List.of(items));
    }

    static <T> Reply array(Collection<T> elements, Function<T, Reply> toItem) {
        Reply[] items = new Reply[elements.size()];
        int index = 0;
        for (T element : elements) {
            items[index++] = toItem.apply(element);
        }
        return new Array(List.of(items));
    }

    static Reply flag(boolean yes) {
        return yes ? ONE : ZERO;
    }

    /** Returns an upper bound of the encoded size. A character takes at most three bytes. */
    static long size(Reply reply) {
        return size(reply, HEADER_BYTES);
    }

    static long size(List<Reply> replies) {
        return size(replies, HEADER_BYTES);
    }

    /** Estimates the heap memory that a reply takes, which is more than its {@link #size}. */
    static long memoryBytes(Reply reply) {
        return size(reply, ELEMENT_BYTES);
    }

    static long memoryBytes(List<Reply> replies) {
        return size(replies, ELEMENT_BYTES);
    }

    /** Most elements are strings, and this much can be inlined. */
    private static long size(Reply reply, int overhead) {
        return reply instanceof Bulk(Bytes bytes) ? (long) overhead + bytes.length() : sizeOfAny(reply, overhead);
    }

    private static long sizeOfAny(Reply reply, int overhead) {
        return overhead
                + switch (reply) {
                    case Bulk(Bytes bytes) -> bytes.length();
                    case Simple(String text) -> 3L * text.length();
                    case ErrorReply(String text) -> 3L * text.length();
                    case Verbatim(String text) -> 3L * text.length();
                    case DoubleReply(String text) -> 3L * text.length();
                    case BigNumber(String digits) -> 3L * digits.length();
                    case Int _, Null _, NullArray _, Bool _ -> 0L;
                    case Array(List<Reply> items) -> size(items, overhead);
                    case SetReply(List<Reply> items) -> size(items, overhead);
                    case Push(List<Reply> items) -> size(items, overhead);
                    case MapReply(var items) -> sizeOfPairs(items, overhead);
                    case PairArray(var items) -> sizeOfPairs(items, overhead);
                    case NestedMap(var items) -> sizeOfPairs(items, overhead);
                    case Versioned(Reply resp2, Reply resp3) -> size(resp2, overhead) + size(resp3, overhead);
                };
    }

    private static long sizeOfPairs(List<Map.Entry<Reply, Reply>> pairs, int overhead) {
        if (pairs instanceof PackedReplies<?> packed) {
            return packed.bytes(overhead);
        }
        long sum = 0;
        for (Map.Entry<Reply, Reply> pair : pairs) {
            sum += size(pair.getKey(), overhead) + size(pair.getValue(), overhead);
        }
        return sum;
    }

    private static long size(List<Reply> replies, int overhead) {
        if (replies instanceof PackedReplies<?> packed) {
            return packed.bytes(overhead);
        }
        long sum = 0;
        for (Reply each : replies) {
            sum += size(each, overhead);
        }
        return sum;
    }
}
