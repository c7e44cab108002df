package io.quorate.core.wire;

import io.quorate.api.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the primitives that {@link ByteWriter} writes.
 *
 * <p>Malformed input causes a {@link MalformedException} and no other exception. Lengths and counts are checked against
 * the remaining input before anything is allocated. Not thread-safe.
 */
public final class ByteReader {
    /** A {@linkplain #shared shared} string keeps at most this many other bytes in memory, or as many as it has. */
    private static final int MAX_PINNED_BYTES = 16 << 10;

    private static final char REPLACEMENT = '\uFFFD';

    private Bytes input;
    private int position;
    private @Nullable Supplier<Bytes> fragments;

    /** An upper bound of the bytes in the fragments that follow the input. */
    private long laterBytes;

    public ByteReader(Bytes bytes) {
        this.input = bytes;
    }

    /** Reads the fragments of a {@link ByteWriter}, which have at most this size together. */
    ByteReader(long maxBytes, Supplier<Bytes> fragments) {
        this(Bytes.EMPTY);
        this.fragments = fragments;
        this.laterBytes = maxBytes;
    }

    public int u8() {
        require(1);
        return input.at(position++) & 0xFF;
    }

    public boolean flag() {
        int value = u8();
        if (value > 1) {
            throw malformed("invalid flag " + value);
        }
        return value == 1;
    }

    public int fixed32() {
        require(Integer.BYTES);
        return u8() << 24 | u8() << 16 | u8() << 8 | u8();
    }

    public long fixed64() {
        require(Long.BYTES);
        return (long) fixed32() << Integer.SIZE | Integer.toUnsignedLong(fixed32());
    }

    /** Reads an unsigned 64-bit LEB128 number, which must be in its shortest form. */
    public long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = u8();
            value |= (long) (next & 0x7F) << shift;
            if (next < 0x80) {
                if ((next == 0 && shift > 0) || (shift == 63 && next > 1)) {
                    break;
                }
                return value;
            }
        }
        throw malformed("overlong varint");
    }

    public long zigzag() {
        long value = varint();
        return (value >>> 1) ^ -(value & 1);
    }

    public int zigzagInt() {
        long value = zigzag();
        if (value != (int) value) {
            throw malformed("number " + value + " is out of range");
        }
        return (int) value;
    }

    public long nonNegative() {
        return notNegative(varint());
    }

    /** Reads a non-negative number written by {@link ByteWriter#below}. */
    public long below(long upper) {
        return notNegative(upper - zigzag());
    }

    public int nonNegativeInt() {
        long value = varint();
        if (value < 0 || value > Integer.MAX_VALUE) {
            throw malformed("number " + Long.toUnsignedString(value) + " is out of range");
        }
        return (int) value;
    }

    /** Reads the number of elements that follow, each of which takes at least {@code minBytesEach} (≥ 1) bytes. */
    public int count(int max, int minBytesEach) {
        long count = varint();
        if (count < 0 || count > max) {
            throw malformed("count " + Long.toUnsignedString(count) + " exceeds the limit of " + max);
        }
        if (count * minBytesEach > remaining() + laterBytes) {
            throw malformed("count " + count + " with only " + remaining() + " bytes left");
        }
        return (int) count;
    }

    /** Reads a count, then that many elements. */
    public <T> List<T> list(int max, int minBytesEach, Function<ByteReader, T> element) {
        int count = count(max, minBytesEach);
        if (count <= 1) {
            return count == 0 ? List.of() : List.of(element.apply(this));
        }
        List<T> elements = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            elements.add(element.apply(this));
        }
        return elements;
    }

    /** Reads one byte: {@code firstCode} for the first of the constants, and counting up from there. */
    public <E> E constant(String what, int firstCode, List<E> constants) {
        int code = u8();
        if (code < firstCode || code >= firstCode + constants.size()) {
            throw unknown(what, code);
        }
        return constants.get(code - firstCode);
    }

    public Bytes bytes(int max) {
        return copy(count(max, 1));
    }

    /** Like {@link #bytes}, but returns a {@linkplain Bytes#view view} of the input, which must have no fragments. */
    Bytes view(int max) {
        return take(count(max, 1));
    }

    /** Like {@link #bytes}, but returns a view unless that would keep a much larger input in memory. */
    Bytes shared(int max) {
        int length = count(max, 1);
        return fragments == null && input.length() - length <= Math.max(length, MAX_PINNED_BYTES)
                ? take(length)
                : copy(length);
    }

    /** Skips the next byte string if it is short and equals this one; returns whether it did. */
    boolean skip(Bytes expected) {
        boolean matches =
                remaining() > 0 && input.at(position) == expected.length() && input.hasAt(position + 1, expected);
        position += matches ? 1 + expected.length() : 0;
        return matches;
    }

    public String text(int maxBytes) {
        byte[] array = array(count(maxBytes, 1));
        if (array.length == 0) {
            return "";
        }
        String text = new String(array, StandardCharsets.UTF_8);
        // Lenient decoding replaces invalid bytes. The slower strict decoder runs only if that may have happened.
        if (text.indexOf(REPLACEMENT) >= 0 && Bytes.wrap(array).asUtf8().isEmpty()) {
            throw malformed("invalid UTF-8");
        }
        return text;
    }

    public UUID uuid() {
        return new UUID(fixed64(), fixed64());
    }

    public void version(String what, int known) {
        version(what, known, known);
    }

    /**
     * Reads a format version byte and checks that it is from {@code first} to {@code last}.
     *
     * @param what names the format in the error message
     */
    public int version(String what, int first, int last) {
        int version = u8();
        if (version < first || version > last) {
            throw new MalformedException(
                    what + " has unknown format version " + version + "; this release reads version " + last);
        }
        return version;
    }

    int position() {
        return position;
    }

    /** Returns a view of the bytes read since that position. */
    Bytes since(int start) {
        return between(start, position);
    }

    Bytes between(int start, int end) {
        return input.view(start, end);
    }

    void copySince(int start, ByteWriter writer) {
        writer.raw(input, start, position);
    }

    void reset(Bytes other, int start) {
        input = other;
        position = start;
    }

    void rewind(int earlier) {
        position = earlier;
    }

    /** Skips a byte string of an input without fragments; returns its length. */
    int skipBytes(int max) {
        int length = count(max, 1);
        position += length;
        return length;
    }

    public int remaining() {
        return input.length() - position;
    }

    /** Checks that the input is exhausted. */
    public void end() {
        if (remaining() > 0) {
            throw malformed(remaining() + " trailing bytes");
        }
    }

    /** Returns an exception that reports the current position. */
    public MalformedException malformed(String what) {
        return new MalformedException(what + " at byte " + position + " of " + input.length());
    }

    public MalformedException unknown(String what, int code) {
        return malformed("unknown " + what + " " + code);
    }

    private long notNegative(long value) {
        if (value < 0) {
            throw malformed("unexpected negative number");
        }
        return value;
    }

    private Bytes take(int length) {
        position += length;
        return since(position - length);
    }

    private Bytes copy(int length) {
        if (length > remaining()) {
            return Bytes.wrap(array(length));
        }
        position += length;
        return input.slice(position - length, position);
    }

    private byte[] array(int length) {
        byte[] array = new byte[length];
        for (int filled = 0; filled < length; ) {
            require(1);
            Bytes part = take(Math.min(length - filled, remaining()));
            part.copyTo(array, filled);
            filled += part.length();
        }
        return array;
    }

    private void require(int bytes) {
        if (remaining() < bytes) {
            nextFragment(bytes);
        }
    }

    private void nextFragment(int bytes) {
        if (fragments != null && remaining() == 0) {
            input = fragments.get();
            position = 0;
            laterBytes -= remaining();
        }
        if (remaining() < bytes || laterBytes < 0) {
            throw malformed("truncated input (" + bytes + " more bytes needed)");
        }
    }
}
