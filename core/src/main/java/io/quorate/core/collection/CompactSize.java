package io.quorate.core.collection;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a record counts toward a size limit, from feature level 8 (ADR 84). It is at most what the most compact encoding of Redis
 * takes for the same data, so that a {@code maxmemory} holds at least as much here as there. Integers therefore count as binary
 * numbers, and indexes and the field names of streams count as nothing.
 *
 * <p>Stores add and subtract these sizes record by record, and keep the sums. Any change needs a new version of the stored counts.
 * A page does not name the type of its collection, so the form of an item decides how it counts.
 */
public final class CompactSize {
    /** Valkey needs at least this much for the object of a key and its place in the hash table. */
    public static final int KEY_BYTES = 20;

    /** However little Redis needs for it, content counts with this fraction of its bytes, so that a limit bounds the disk. */
    private static final int MAX_COMPRESSION = 16;

    /** No server keeps a larger sorted set in a listpack, and a skip list has several pointers for each member. */
    private static final int MAX_PACKED_MEMBERS = 1_024;

    private static final int SKIP_LIST_BYTES = 16;

    /** A longer record that does not begin like a leaf is the last chunk of an {@link Overflow}. */
    private static final int MAX_INTERIOR_BYTES = 4 << 10;

    private static final int STREAM_ID_BYTES = 2 * Long.BYTES;

    /** The flags, the two differences of the ID, and the count with which a listpack frames an entry of a stream. */
    private static final int STREAM_ENTRY_BYTES = 8;

    private static final int MAX_INTEGER_DIGITS = 19;

    /** The JSON modules share the names of members among documents, and can keep a number of an array as a float. */
    private static final int MAX_TOKEN_BYTES = 4;

    private CompactSize() {}

    /** Returns the size of a key's value, without its pages. */
    public static long ofValue(Value stored) {
        Bytes content = stored.bytes();
        Optional<CollectionType> type = CollectionType.of(stored);
        if (type.isPresent()) {
            return bounded(ofRoots(StoredCollection.open(stored, (_, _) -> null)), content);
        }
        return stored.isDocument()
                ? bounded(ofDocument(content), content)
                : Math.min(content.length(), ofString(content));
    }

    private static long ofRoots(StoredCollection collection) {
        CollectionType type = collection.type();
        Bytes primary = collection.primary().root().content;
        return ofItems(primary, type == CollectionType.HASH || type == CollectionType.SET)
                + ofItems(collection.secondary().root().content, false)
                + (type == CollectionType.ZSET
                        ? SKIP_LIST_BYTES * Math.max(0, collection.length() - MAX_PACKED_MEMBERS)
                        : 0);
    }

    /** Returns the size of a page, or of any other record that is stored like one. */
    public static long ofPage(Bytes content) {
        boolean isChunk = content.length() == Overflow.CHUNK_BYTES
                || (content.length() > MAX_INTERIOR_BYTES && content.at(0) != 0);
        return isChunk ? content.length() : bounded(ofItems(content, false), content);
    }

    /**
     * Estimates what an element adds, for a transfer that has not stored it yet.
     *
     * @param length that of its collection with it
     */
    public static long ofElement(Element element, long length) {
        List<Bytes> parts = element.parts();
        long size = switch (element.kind()) {
            case VALUE, MEMBER -> ofString(parts.getFirst());
            case FIELD, EXPIRING_FIELD -> ofString(parts.get(0)) + ofString(parts.get(1));
            case SCORED_MEMBER ->
                ofString(parts.getFirst()) + Short.BYTES + (length > MAX_PACKED_MEMBERS ? SKIP_LIST_BYTES : 0);
            case ENTRY ->
                STREAM_ENTRY_BYTES
                        + IntStream.iterate(2, at -> at < parts.size(), at -> at + 2)
                                .mapToLong(at -> ofString(parts.get(at)))
                                .sum();
            case STREAM_STATE, GROUP, CONSUMER, PENDING, STRING_HEADER, CHUNK ->
                parts.stream().mapToLong(Bytes::length).sum();
        };
        return Math.max(size, element.bytes() / MAX_COMPRESSION);
    }

    private static long ofString(Bytes string) {
        return ofString(string, 0, string.length());
    }

    private static long bounded(long size, Bytes content) {
        return Math.max(size, Math.ceilDiv(content.length(), MAX_COMPRESSION));
    }

    /** @param hasFields whether the keys are known to be fields or members, which a page shows only by their hashes */
    private static long ofItems(Bytes page, boolean hasFields) {
        if (page.isEmpty() || page.at(0) != 0) {
            return 0;
        }
        long size = 0;
        int hashBytes = 0;
        for (int at = 1; at < page.length(); ) {
            int keyEnd = end(page, at, page.length());
            int valueEnd = keyEnd < 0 ? -1 : end(page, keyEnd, page.length());
            if (valueEnd < 0) {
                return page.length();
            }
            int key = start(page, at);
            int value = start(page, keyEnd);
            if (at == 1 && Dictionary.isHashed(page.view(key, keyEnd))) {
                hashBytes = Dictionary.HASH_BYTES;
            }
            size += hasFields || hashBytes > 0
                    ? ofString(page, Math.min(key + hashBytes, keyEnd), keyEnd) + ofMapped(page, value, valueEnd)
                    : ofUnhashed(page, key, keyEnd, value, valueEnd);
            at = valueEnd;
        }
        return size;
    }

    private static long ofUnhashed(Bytes page, int key, int keyEnd, int value, int valueEnd) {
        if (key == keyEnd) {
            // An element of a list.
            return ofString(page, value, valueEnd);
        } else if (value == valueEnd) {
            // An index, such as that of the scores.
            return 0;
        }
        long entry = keyEnd - key == STREAM_ID_BYTES ? ofStreamEntry(page, value, valueEnd) : -1;
        return entry >= 0 ? entry : ofString(page, key, keyEnd) + ofMapped(page, value, valueEnd);
    }

    /** Returns -1 unless the bytes are pairs of fields and values. */
    private static long ofStreamEntry(Bytes page, int from, int to) {
        long size = STREAM_ENTRY_BYTES;
        for (int at = from; at < to; ) {
            int fieldEnd = end(page, at, to);
            at = fieldEnd < 0 ? -1 : end(page, fieldEnd, to);
            if (at < 0) {
                return -1;
            }
            size += ofString(page, start(page, fieldEnd), at);
        }
        return size;
    }

    /** The value of a field, or a score. Doubles from 2^-15 to 2^65 begin with one of these bytes, and may be small integers. */
    private static long ofMapped(Bytes page, int from, int to) {
        if (from == to) {
            return 0;
        }
        int exponent = page.at(from) & 0x7F;
        return to - from <= Double.BYTES && exponent >= 0x3F && exponent <= 0x43 ? 1 : ofString(page, from, to);
    }

    /** An integer counts as in an intset. */
    private static long ofString(Bytes data, int from, int to) {
        int first = from < to && data.at(from) == '-' ? from + 1 : from;
        long text = 1L + to - from;
        if (first == to || to - first > MAX_INTEGER_DIGITS) {
            return text;
        }
        double magnitude = 0;
        for (int at = first; at < to; at++) {
            int digit = data.at(at) - '0';
            if (digit < 0 || digit > 9) {
                return text;
            }
            magnitude = 10 * magnitude + digit;
        }
        return magnitude <= 0x1p15 ? Short.BYTES : magnitude <= 0x1p31 ? Integer.BYTES : Long.BYTES;
    }

    /** Only the strings that are values count in full. */
    private static long ofDocument(Bytes text) {
        long size = 0;
        int token = 0;
        for (int at = 0; at < text.length(); at++) {
            byte next = text.at(at);
            if (next == '"') {
                int opening = at++;
                while (at < text.length() && text.at(at) != '"') {
                    at += text.at(at) == '\\' ? 2 : 1;
                }
                boolean isName = at + 1 < text.length() && text.at(at + 1) == ':';
                size += isName ? Math.min(at - opening, MAX_TOKEN_BYTES) : at - opening;
            } else if (next == ',' || next == ':') {
                token = 0;
            } else if (token++ < MAX_TOKEN_BYTES) {
                size++;
            }
        }
        return size;
    }

    /** Returns where the content of the string at an offset starts. */
    private static int start(Bytes data, int offset) {
        int at = offset;
        while (data.at(at) < 0) {
            at++;
        }
        return at + 1;
    }

    /** Returns where the string at an offset ends; -1 if that is not within the limit. */
    private static int end(Bytes data, int offset, int limit) {
        long length = 0;
        for (int at = offset, shift = 0; at < limit && shift < Integer.SIZE; at++, shift += 7) {
            length |= (data.at(at) & 0x7FL) << shift;
            if (data.at(at) >= 0) {
                return length < limit - at ? at + 1 + (int) length : -1;
            }
        }
        return -1;
    }
}
