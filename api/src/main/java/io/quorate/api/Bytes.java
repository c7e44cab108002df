package io.quorate.api;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;

/**
 * An immutable byte string, ordered lexicographically by unsigned byte value.
 *
 * <p>Thread-safe, provided that an array passed to {@link #wrap} is not modified afterwards.
 */
public final class Bytes implements Comparable<Bytes> {
    /** The empty byte string. */
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** Odd mixing constants, from the digits of the golden ratio and of pi. */
    private static final long FIRST_SECRET = 0x9E3779B97F4A7C15L;

    private static final long SECOND_SECRET = 0x243F6A8885A308D3L;

    private static final int SCRATCH_CHARS = 256;

    private final byte[] array;
    private final int start;
    private final int size;
    private int hash;

    private Bytes(byte[] array) {
        this(array, 0, array.length);
    }

    private Bytes(byte[] array, int start, int size) {
        this.array = array;
        this.start = start;
        this.size = size;
    }

    /** Returns a copy of the array. */
    public static Bytes copyOf(byte[] array) {
        return array.length == 0 ? EMPTY : new Bytes(array.clone());
    }

    /** Returns a copy of {@code length} bytes of the array, starting at {@code offset}. */
    public static Bytes copyOf(byte[] array, int offset, int length) {
        return length == 0 ? EMPTY : new Bytes(Arrays.copyOfRange(array, offset, offset + length));
    }

    /** Wraps the array without copying it. The caller must not modify it afterwards. */
    public static Bytes wrap(byte[] array) {
        return array.length == 0 ? EMPTY : new Bytes(array);
    }

    /** Wraps {@code length} bytes of the array, starting at {@code offset}. The caller must not modify them afterwards. */
    public static Bytes wrap(byte[] array, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, array.length);
        return new Bytes(array, offset, length);
    }

    /** Returns the UTF-8 encoding of the text. */
    public static Bytes utf8(String text) {
        return wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the number of bytes. */
    public int length() {
        return size;
    }

    /** Whether the length is 0. */
    public boolean isEmpty() {
        return size == 0;
    }

    /** Returns the byte at a position from 0 to {@code length() - 1}. */
    public byte at(int position) {
        if (position < 0 || position >= size) {
            throw new ArrayIndexOutOfBoundsException(position);
        }
        return array[start + position];
    }

    /**
     * Returns the first eight bytes of the range from {@code from} (inclusive) to {@code to} (exclusive) as a big-endian
     * number. A shorter range is padded with zeros, so ranges with different results have the order of these, unsigned.
     */
    public long wordAt(int from, int to) {
        int length = to - Objects.checkFromToIndex(from, to, size);
        if (array.length - start - from >= Long.BYTES) {
            long word = (long) WORD.get(array, start + from);
            return length >= Long.BYTES ? word : word & ~(-1L >>> (Byte.SIZE * length));
        }
        long word = 0;
        for (int index = 0; index < length; index++) {
            word |= (array[start + from + index] & 0xFFL) << (Long.SIZE - Byte.SIZE * (index + 1));
        }
        return word;
    }

    /** Returns a copy as an array. */
    public byte[] toArray() {
        return Arrays.copyOfRange(array, start, start + size);
    }

    /** Returns a read-only view, without copying. */
    public ByteBuffer asBuffer() {
        return ByteBuffer.wrap(array, start, size).slice().asReadOnlyBuffer();
    }

    /** Copies these bytes into {@code target}, starting at {@code offset}. */
    public void copyTo(byte[] target, int offset) {
        System.arraycopy(array, start, target, offset, size);
    }

    /** Copies the range from {@code from} (inclusive) to {@code to} (exclusive) into {@code target}, starting at {@code offset}. */
    public void copyTo(int from, int to, byte[] target, int offset) {
        System.arraycopy(array, start + Objects.checkFromToIndex(from, to, size), target, offset, to - from);
    }

    /** Writes these bytes at the buffer's position. */
    public void putTo(ByteBuffer target) {
        target.put(array, start, size);
    }

    /** Updates the digest with these bytes. */
    public void addTo(MessageDigest digest) {
        digest.update(array, start, size);
    }

    /** Returns a copy of the range from {@code from} (inclusive) to {@code to} (exclusive). */
    public Bytes slice(int from, int to) {
        return wrap(
                from >= 0 && to <= size
                        ? Arrays.copyOfRange(array, start + from, start + to)
                        : Arrays.copyOfRange(toArray(), from, to));
    }

    /** Like {@link #slice}, but without copying. The result keeps all of these bytes in memory; see {@link #compact}. */
    public Bytes view(int from, int to) {
        Objects.checkFromToIndex(from, to, size);
        return new Bytes(array, start + from, to - from);
    }

    /** Returns equal bytes that keep little else in memory: a copy, if these are a small part of their array. */
    public Bytes compact() {
        return array.length - size <= size / 4 ? this : wrap(toArray());
    }

    /** Returns the next byte string in sort order: this one with a zero byte appended. */
    public Bytes successor() {
        return slice(0, size + 1);
    }

    /** Returns the length of the longest prefix that these bytes share with the others. */
    public int commonPrefixLength(Bytes other) {
        int first = Arrays.mismatch(array, start, start + size, other.array, other.start, other.start + other.size);
        return first < 0 ? size : first;
    }

    /** Whether these bytes start with {@code prefix}. */
    public boolean startsWith(Bytes prefix) {
        return hasAt(0, prefix);
    }

    /** Whether {@code part} occurs at this position. */
    public boolean hasAt(int position, Bytes part) {
        return position >= 0 && size - position >= part.size && part.equalTo(array, start + position, part.size);
    }

    /** Whether these bytes are well-formed UTF-8. */
    public boolean isUtf8() {
        // A decoder is faster for a long text, but costs more to create than a short one to check.
        int at = start;
        while (at < start + Math.min(size, SCRATCH_CHARS) && array[at] >= 0) {
            at++;
        }
        if (at == start + size) {
            return true;
        }
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer rest = ByteBuffer.wrap(array, at, start + size - at);
        CharBuffer discarded = CharBuffer.allocate(SCRATCH_CHARS);
        while (decoder.decode(rest, discarded.clear(), true).isOverflow()) {}
        return !rest.hasRemaining();
    }

    /** Decodes these bytes as UTF-8; empty if they are malformed. */
    public Optional<String> asUtf8() {
        return isUtf8() ? Optional.of(new String(array, start, size, StandardCharsets.UTF_8)) : Optional.empty();
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(array, start, start + size, other.array, other.start, other.start + other.size);
    }

    @Override
    public boolean equals(Object other) {
        return this == other || (other instanceof Bytes bytes && equalTo(bytes.array, bytes.start, bytes.size));
    }

    @Override
    public int hashCode() {
        if (hash == 0) {
            hash = Long.hashCode(hash(0));
        }
        return hash;
    }

    /**
     * Returns a seeded 64-bit hash. A secret seed makes it hard to craft collisions.
     *
     * <p>Each step multiplies to 128 bits and folds the halves, as in <a
     * href="https://github.com/wangyi-fudan/wyhash">wyhash</a>, but the values differ from those of wyhash.
     */
    public long hash(long seed) {
        long hash = fold(seed ^ FIRST_SECRET, size ^ SECOND_SECRET);
        int position = start;
        for (; position <= start + size - Long.BYTES; position += Long.BYTES) {
            hash = fold(hash ^ (long) LONG.get(array, position), seed ^ SECOND_SECRET);
        }
        long rest = 0;
        for (; position < start + size; position++) {
            rest = rest << Byte.SIZE | (array[position] & 0xFF);
        }
        return fold(hash ^ rest, seed ^ FIRST_SECRET);
    }

    /** XORs the two halves of the 128-bit product. */
    private static long fold(long a, long b) {
        return a * b ^ Math.multiplyHigh(a, b);
    }

    /** Whether these bytes equal the {@code length} bytes of the array that start at {@code offset}. */
    public boolean equalTo(byte[] other, int offset, int length) {
        return Arrays.equals(array, start, start + size, other, offset, offset + length);
    }

    /** Returns the text if it is short, printable UTF-8, and otherwise the first 64 bytes in hexadecimal. */
    @Override
    public String toString() {
        int shown = Math.min(size, 64);
        String tail = shown < size ? "…(" + size + " bytes)" : "";
        return (size <= 64 ? asUtf8() : Optional.<String>empty())
                .filter(text -> text.chars().noneMatch(Character::isISOControl))
                .orElseGet(() -> "0x" + HexFormat.of().formatHex(array, start, start + shown) + tail);
    }
}
