package io.quorate.core.wire;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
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
    private static final int UUID_BYTES = 16;
    private static final char REPLACEMENT = '\uFFFD';

    private ByteBuffer buffer;
    private @Nullable Supplier<Bytes> fragments;

    /** An upper bound of the bytes in the fragments that follow the buffer. */
    private long laterBytes;

    public ByteReader(Bytes bytes) {
        this.buffer = bytes.asBuffer();
    }

    /** Reads from the buffer's position to its limit without moving that position. */
    public ByteReader(ByteBuffer buffer) {
        this.buffer = buffer.slice();
    }

    /** Reads the fragments of a {@link ByteWriter}, which have at most this size together. */
    ByteReader(long maxBytes, Supplier<Bytes> fragments) {
        this(Bytes.EMPTY);
        this.fragments = fragments;
        this.laterBytes = maxBytes;
    }

    public int u8() {
        require(1);
        return buffer.get() & 0xFF;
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
        return buffer.getInt();
    }

    public long fixed64() {
        require(Long.BYTES);
        return buffer.getLong();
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
        if (count * minBytesEach > buffer.remaining() + laterBytes) {
            throw malformed("count " + count + " with only " + buffer.remaining() + " bytes left");
        }
        return (int) count;
    }

    /** Reads a count, then that many elements. */
    public <T> List<T> list(int max, int minBytesEach, Function<ByteReader, T> element) {
        int count = count(max, minBytesEach);
        List<T> elements = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            elements.add(element.apply(this));
        }
        return elements;
    }

    public Bytes bytes(int max) {
        return Bytes.wrap(array(max));
    }

    public String text(int maxBytes) {
        byte[] array = array(maxBytes);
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
        require(UUID_BYTES);
        return new UUID(buffer.getLong(), buffer.getLong());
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
        return buffer.position();
    }

    /** Returns a copy of the bytes read since that position. */
    Bytes since(int position) {
        byte[] array = new byte[buffer.position() - position];
        buffer.get(position, array);
        return Bytes.wrap(array);
    }

    public int remaining() {
        return buffer.remaining();
    }

    /** Checks that the input is exhausted. */
    public void end() {
        if (buffer.hasRemaining()) {
            throw malformed(buffer.remaining() + " trailing bytes");
        }
    }

    /** Returns an exception that reports the current position. */
    public MalformedException malformed(String what) {
        return new MalformedException(what + " at byte " + buffer.position() + " of " + buffer.limit());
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

    private byte[] array(int max) {
        int length = count(max, 1);
        byte[] array = new byte[length];
        int filled = 0;
        while (length - filled > buffer.remaining()) {
            int count = buffer.remaining();
            buffer.get(array, filled, count);
            filled += count;
            require(1);
        }
        buffer.get(array, filled, length - filled);
        return array;
    }

    private void require(int bytes) {
        if (buffer.remaining() < bytes) {
            nextFragment(bytes);
        }
    }

    private void nextFragment(int bytes) {
        if (fragments != null && !buffer.hasRemaining()) {
            buffer = fragments.get().asBuffer();
            laterBytes -= buffer.remaining();
        }
        if (buffer.remaining() < bytes || laterBytes < 0) {
            throw malformed("truncated input (" + bytes + " more bytes needed)");
        }
    }
}
