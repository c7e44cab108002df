package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.json.Decimals.Precision;

/**
 * Converts the CBOR (RFC 8949) in which Redis 8.8 saves a document to JSON text. An array of numbers is a byte string with
 * a tag of RFC 8746.
 */
public final class Cbor {

    private static final int UNSIGNED = 0;
    private static final int NEGATIVE = 1;
    private static final int BYTES = 2;
    private static final int TEXT = 3;
    private static final int ARRAY = 4;
    private static final int MAP = 5;
    private static final int TAG = 6;

    /** The first values of the low five bits that announce one and two bytes. Below them, they are the argument. */
    private static final int ONE_BYTE = 24;

    private static final int TWO_BYTES = 25;

    /** The tag of a typed array is {@code 0b010fseww}: floating-point, signed, little-endian, width. */
    private static final int TYPED_ARRAY = 0x40;

    private static final int FLOATING = 0x10;
    private static final int SIGNED = 0x08;
    private static final int LITTLE_ENDIAN = 0x04;

    /** Redis's own tag for 16-bit brain floats. */
    private static final int BRAIN_FLOATS = 0x10000;

    private final Bytes in;
    private final Meter meter;
    private final Text out;
    private int at;

    private Cbor(Bytes in, Meter meter) {
        this.in = in;
        this.meter = meter;
        this.out = new Text(meter);
    }

    /** The text has yet to be {@linkplain Parser#canonical validated}. */
    public static Bytes toJson(Bytes cbor, Meter meter) throws CommandException {
        meter.allowFor(4L * cbor.length());
        Cbor reader = new Cbor(cbor, meter);
        reader.item(0);
        require(reader.at == cbor.length());
        return reader.out.toBytes();
    }

    private void item(int depth) throws CommandException {
        meter.charge(2);
        int head = (int) number(1, false);
        long argument = argument(head);
        switch (head >> 5) {
            case UNSIGNED -> out.add(Long.toUnsignedString(argument));
            case NEGATIVE -> out.add(Long.toString(~argument));
            case TEXT -> out.quote(take(argument));
            case ARRAY, MAP -> container(head >> 5 == MAP, argument, depth + 1);
            case TAG -> typedArray(argument);
            case BYTES -> require(false);
            default -> simple(head & 31, argument);
        }
    }

    private long argument(int head) throws CommandException {
        int low = head & 31;
        require(low < ONE_BYTE + 4);
        return low < ONE_BYTE ? low : number(1 << (low - ONE_BYTE), false);
    }

    private void container(boolean isMap, long count, int depth) throws CommandException {
        require(depth <= Parser.MAX_NESTING && count >= 0);
        out.add(isMap ? '{' : '[');
        for (long left = count; left > 0; left--) {
            out.separate();
            if (isMap) {
                item(depth);
                out.add(':');
            }
            item(depth);
        }
        out.add(isMap ? '}' : ']');
    }

    private void simple(int low, long bits) throws CommandException {
        switch (low) {
            case 20 -> out.add("false");
            case 21 -> out.add("true");
            case 22 -> out.add("null");
            default -> {
                require(low >= TWO_BYTES);
                out.decimal(decode(ofWidth(1 << (low - ONE_BYTE)), bits));
            }
        }
    }

    private void typedArray(long tag) throws CommandException {
        boolean isFloating = tag == BRAIN_FLOATS || (tag & FLOATING) != 0;
        int width = tag == BRAIN_FLOATS ? 2 : (isFloating ? 2 : 1) << (tag & 3);
        int head = (int) number(1, false);
        long length = argument(head);
        require(head >> 5 == BYTES && width <= Long.BYTES && length >= 0 && length % width == 0);
        require(tag == BRAIN_FLOATS || (tag >> 5 == TYPED_ARRAY >> 5 && (width == 1 || (tag & LITTLE_ENDIAN) != 0)));
        out.add('[');
        for (long left = length / width; left > 0; left--) {
            long bits = number(width, true);
            int unused = Long.SIZE - width * Byte.SIZE;
            out.separate();
            if (isFloating) {
                Precision precision = tag == BRAIN_FLOATS ? Precision.BF16 : ofWidth(width);
                meter.charge(precision.steps());
                out.decimal(precision.shorten(decode(precision, bits)));
            } else {
                meter.charge(2);
                out.add((tag & SIGNED) != 0 ? Long.toString(bits << unused >> unused) : Long.toUnsignedString(bits));
            }
        }
        out.add(']');
    }

    private static Precision ofWidth(int bytes) {
        return bytes == Short.BYTES ? Precision.FP16 : bytes == Float.BYTES ? Precision.FP32 : Precision.FP64;
    }

    private static double decode(Precision precision, long bits) throws CommandException {
        double number = switch (precision) {
            case BF16 -> Float.intBitsToFloat((int) bits << Short.SIZE);
            case FP16 -> Float.float16ToFloat((short) bits);
            case FP32 -> Float.intBitsToFloat((int) bits);
            case FP64 -> Double.longBitsToDouble(bits);
        };
        require(Double.isFinite(number));
        return number;
    }

    private long number(int bytes, boolean isLittleEndian) throws CommandException {
        long word = take(bytes).wordAt(0, bytes);
        return isLittleEndian ? Long.reverseBytes(word) : word >>> (Long.SIZE - bytes * Byte.SIZE);
    }

    private Bytes take(long length) throws CommandException {
        require(length >= 0 && length <= in.length() - at);
        at += (int) length;
        return in.view(at - (int) length, at);
    }

    private static void require(boolean holds) throws CommandException {
        if (!holds) {
            throw new CommandException("invalid CBOR");
        }
    }
}
