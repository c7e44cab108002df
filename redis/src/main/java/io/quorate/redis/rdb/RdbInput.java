package io.quorate.redis.rdb;

import static io.quorate.redis.rdb.RdbException.require;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.collection.BytePacker;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * Reads the numbers and strings of RDB from chunks of bytes. It allocates memory only for data that has arrived, whatever a
 * length claims. All methods throw {@link RdbException}.
 */
public final class RdbInput {
    /** The heap memory of a string that has been read, without its bytes. */
    public static final int STRING_HEAP_BYTES = 64;

    static final int LENGTH_14 = 0x40;
    static final int LENGTH_32 = 0x80;
    static final int LENGTH_64 = 0x81;
    private static final int INTEGER = 0xC0;
    private static final int COMPRESSED = 0xC3;
    /** Once this much of a string has been read, its length is believed. */
    private static final int PROVEN_BYTES = 1 << 20;

    private static final String TOO_SHORT = "the data ends too early";

    private final Supplier<Bytes> chunks;
    private final long size;
    private final LongPredicate admits;
    private Bytes chunk = Bytes.EMPTY;
    private long chunkStart;
    private int at;

    /**
     * @param chunks supplies an empty chunk at the end
     * @param size the sum of the chunks, or {@link Long#MAX_VALUE} if it is unknown
     * @param admits is given the length of each string before it is read, and may throw. A string that it does not admit is
     *     skipped, and reads as empty
     */
    public RdbInput(Supplier<Bytes> chunks, long size, LongPredicate admits) {
        this.chunks = chunks;
        this.size = size;
        this.admits = admits;
    }

    public RdbInput(Bytes all, LongPredicate admits) {
        this(() -> all, all.length(), admits);
    }

    public long position() {
        return chunkStart + at;
    }

    long remaining() {
        return size - position();
    }

    public boolean isAtEnd() {
        if (at == chunk.length() && remaining() > 0) {
            chunkStart += at;
            at = 0;
            chunk = chunks.get();
        }
        return at == chunk.length();
    }

    int peek() {
        require(!isAtEnd(), TOO_SHORT);
        return chunk.at(at) & 0xFF;
    }

    public int unsignedByte() {
        int value = peek();
        at++;
        return value;
    }

    long bigEndian(int bytes) {
        long number = 0;
        for (int index = 0; index < bytes; index++) {
            number = number << Byte.SIZE | unsignedByte();
        }
        return number;
    }

    public long littleEndian(int bytes) {
        return Long.reverseBytes(bigEndian(bytes)) >>> (Long.SIZE - bytes * Byte.SIZE);
    }

    /** Reads a signed little-endian integer as text. */
    Bytes integer(int bytes) {
        return text(Long.reverseBytes(bigEndian(bytes)) >> (Long.SIZE - bytes * Byte.SIZE));
    }

    Bytes text(long number) {
        return admits.test(0) ? Bytes.utf8(Long.toString(number)) : Bytes.EMPTY;
    }

    /** Reads any 64 bits in the encoding of a length. */
    public long number() {
        int first = unsignedByte();
        require(first <= LENGTH_64, "a length is invalid");
        if (first >= LENGTH_32) {
            return bigEndian(first == LENGTH_32 ? Integer.BYTES : Long.BYTES);
        }
        return first < LENGTH_14 ? first : (first - LENGTH_14) << Byte.SIZE | unsignedByte();
    }

    /** Reads the number of bytes or items that follow. */
    public long length() {
        long length = number();
        require(length >= 0 && length <= remaining(), TOO_SHORT);
        return length;
    }

    /** Reads a {@link #length}, and that many items, each of which must consume a byte. */
    public void repeat(Runnable item) {
        for (long left = length(); left > 0; left--) {
            item.run();
        }
    }

    /** Returns at least one byte, as a view. */
    Bytes take(long max) {
        require(!isAtEnd(), TOO_SHORT);
        int from = at;
        at += (int) Math.min(max, chunk.length() - at);
        return chunk.view(from, at);
    }

    public void skip(long bytes) {
        for (long left = bytes; left > 0; ) {
            left -= take(left).length();
        }
    }

    public Bytes bytes(long length) {
        require(length <= remaining(), TOO_SHORT);
        if (!admits.test(length)) {
            skip(length);
            return Bytes.EMPTY;
        }
        require(length <= Limits.MAX_STRING_BYTES, "a string is too long");
        if (length > 0 && !isAtEnd() && length <= chunk.length() - at) {
            at += (int) length;
            return chunk.slice(at - (int) length, at);
        }
        // A corrupt length must not take memory, and an array that doubles would take three times as much.
        long first = Math.min(length, PROVEN_BYTES);
        Bytes start = fill(new BytePacker((int) Math.min(first, chunk.length() - at)), first);
        return first == length ? start : fill(new BytePacker((int) length).raw(start), length - first);
    }

    private Bytes fill(BytePacker packer, long length) {
        for (long end = position() + length; position() < end; ) {
            packer.raw(take(end - position()));
        }
        return packer.toBytes();
    }

    /** Whether a string follows that is not compressed, and has less than 16 KiB. */
    public boolean hasShortString() {
        return peek() < LENGTH_32 || (peek() >= INTEGER && peek() < COMPRESSED);
    }

    public Bytes string() {
        if (peek() < INTEGER) {
            return bytes(length());
        }
        RdbInput content = openString();
        return content.bytes(content.size);
    }

    /** Returns the content of a string, which must be read to its end before this input is used again. */
    RdbInput openString() {
        int first = peek();
        if (first < INTEGER || first > COMPRESSED) {
            return section(length());
        }
        at++;
        if (first < COMPRESSED) {
            return new RdbInput(integer(1 << (first - INTEGER)), admits);
        }
        long compressed = length();
        long length = number();
        require(length > 0 && length / Lzf.MAX_RATIO <= compressed, "a compressed string has an impossible length");
        return new RdbInput(new Lzf(section(compressed), length)::next, length, admits);
    }

    private RdbInput section(long length) {
        long start = position();
        return new RdbInput(() -> take(length - (position() - start)), length, admits);
    }

    /** Skips a string without decompressing it, and returns its length. */
    public long skipString() {
        if (peek() == COMPRESSED) {
            at++;
            long compressed = length();
            long length = number();
            skip(compressed);
            return length;
        }
        RdbInput content = openString();
        content.skip(content.size);
        return content.size;
    }
}
