package io.quorate.redis.string;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.command.StoredString;
import java.nio.ByteBuffer;

/** Reads and writes the bits of a value. Bit 0 is the most significant bit of the first byte; bits past the end are clear. */
final class Bits {
    /** The bits of Redis's largest value. A read may name any of them. */
    private static final long MAX_BITS = 1L << 32;

    private Bits() {}

    /** Parses an offset that counts units of this many bits. */
    static long offset(Bytes given, int unit) throws CommandException {
        return unit
                * Arguments.number(given)
                        .filter(number -> number >= 0 && number < Math.ceilDiv(MAX_BITS, unit))
                        .orElseThrow(() -> new CommandException("ERR bit offset is not an integer or out of range"));
    }

    /** Returns the 64 bits that start at a byte. */
    static long word(ByteBuffer bits, int index) {
        return index + Long.BYTES <= bits.limit()
                ? bits.getLong(index)
                : read(bits, (long) index * Byte.SIZE, Long.SIZE);
    }

    /** Returns up to 64 bits as an unsigned number. */
    static long read(StoredString string, long offset, int width) {
        return read(covering(string, offset, width).asBuffer(), offset % Byte.SIZE, width);
    }

    private static long read(ByteBuffer bits, long offset, int width) {
        long number = 0;
        for (long bit = offset; bit < offset + width; bit++) {
            int index = (int) (bit / Byte.SIZE);
            number = (number << 1) | (index < bits.limit() && (bits.get(index) & mask(bit)) != 0 ? 1 : 0);
        }
        return number;
    }

    private static Bytes covering(StoredString string, long offset, int width) {
        return string.read(offset / Byte.SIZE, Math.ceilDiv(offset + width, Byte.SIZE));
    }

    /** Writes the low bits of a number, within the length of the string. */
    static void write(StoredString string, long offset, int width, long number) {
        byte[] bits = covering(string, offset, width).toArray();
        for (int done = 0; done < width; done++) {
            int bit = (int) (offset % Byte.SIZE) + done;
            int index = bit / Byte.SIZE;
            boolean isSet = ((number >>> (width - 1 - done)) & 1) != 0;
            bits[index] = (byte) (isSet ? bits[index] | mask(bit) : bits[index] & ~mask(bit));
        }
        string.write(offset / Byte.SIZE, Bytes.wrap(bits));
    }

    private static int mask(long bit) {
        return 0x80 >>> (bit % Byte.SIZE);
    }
}
