package io.quorate.api;

import java.util.List;

/**
 * An element of a Redis collection or chunked string. The elements of a stream include its state and its consumer groups.
 *
 * @param parts one for each of the kind's {@linkplain Kind#names names}. Numbers, scores and stream IDs are text, as Redis
 *     prints them. The ID of a stream entry is followed by its fields and values, alternately
 */
public record Element(Kind kind, List<Bytes> parts) {

    /** The kinds of elements. A stream's elements come in this order, except that consumers and pending entries are sorted by group. */
    public enum Kind {
        FIELD("hash", "field value"),
        VALUE("list", "value"),
        MEMBER("set", "member"),
        SCORED_MEMBER("zset", "member score"),
        ENTRY("stream", "id"),
        STREAM_STATE("stream", "lastId entriesAdded maxDeletedId"),
        /** {@code entriesRead} is -1 if it is unknown. */
        GROUP("stream", "group lastDeliveredId entriesRead"),
        /** {@code activeMillis} is -1 if the consumer has never received an entry. */
        CONSUMER("stream", "group consumer seenMillis activeMillis"),
        PENDING("stream", "group consumer id deliveredMillis deliveries"),
        /** The first element of a chunked string. {@code contentType} is empty for the JSON form. */
        STRING_HEADER("string", "length contentType"),
        /** A part of a chunked string. The bytes that no chunk covers are zero. */
        CHUNK("string", "offset bytes"),
        /** A field with a TTL. {@code expiresMillis} is a Unix time, which may just have passed. */
        EXPIRING_FIELD("hash", "field value expiresMillis");

        private final String type;

        @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
        private final List<String> names;

        Kind(String type, String names) {
            this.type = type;
            this.names = List.of(names.split(" "));
        }

        /** The type of the collection, as the Redis command TYPE returns it. */
        public String type() {
            return type;
        }

        /** The names of the parts, which are also the members of the JSON form. */
        public List<String> names() {
            return names;
        }
    }

    /** @throws IllegalArgumentException if the number of parts does not suit the kind */
    public Element {
        parts = List.copyOf(parts);
        if (kind == Kind.ENTRY ? parts.size() < 3 || parts.size() % 2 == 0 : parts.size() != kind.names.size()) {
            throw new IllegalArgumentException(
                    "an element of kind " + kind + " cannot have " + parts.size() + " parts");
        }
    }

    public static Element of(Kind kind, Bytes... parts) {
        return new Element(kind, List.of(parts));
    }

    /**
     * Returns a part by its name.
     *
     * @throws IndexOutOfBoundsException if the kind has no such part
     */
    public Bytes part(String name) {
        return parts.get(kind.names.indexOf(name));
    }

    /** The size of the parts, with an allowance for their names. */
    public long bytes() {
        long sum = 0;
        for (int index = 0; index < parts.size(); index++) {
            sum += parts.get(index).length() + 16L;
        }
        return sum;
    }
}
