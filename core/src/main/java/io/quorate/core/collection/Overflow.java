package io.quorate.core.collection;

import io.quorate.api.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The record that stands for a page which is too large for one. The page's content is in chunks, which are stored like
 * pages, under consecutive numbers (ADR 54).
 * <pre>
 * overflow = 0xFF first:varint bytes:varint
 * </pre>
 */
record Overflow(long first, int bytes) {

    /** The size of every chunk but the last. */
    static final int CHUNK_BYTES = 256 << 10;

    /** A long request stores a larger page in chunks. */
    static final int MAX_PAGE_BYTES = 2 * CHUNK_BYTES;

    /** No page has this height. */
    private static final byte MARKER = -1;

    /** Returns null if the record is an ordinary page. */
    static @Nullable Overflow of(Bytes record) {
        if (record.at(0) != MARKER) {
            return null;
        }
        ByteUnpacker from = new ByteUnpacker(record).skip(1);
        return new Overflow(from.varint(), Math.toIntExact(from.varint()));
    }

    int chunks() {
        return Math.ceilDiv(bytes, CHUNK_BYTES);
    }

    Bytes encode() {
        return new BytePacker(Long.BYTES)
                .bigEndian(MARKER, 1)
                .varint(first)
                .varint(bytes)
                .toBytes();
    }
}
