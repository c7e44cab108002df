package io.quorate.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.Bytes;
import java.util.HexFormat;

/**
 * Lua's values. A value is {@link #NIL}, {@link #NULL}, a {@link Boolean}, a {@link Double}, a {@link String} with one
 * character for each byte, a {@link Table}, a {@link Closure}, a {@link Builtin} or a {@link Coroutine}. The result of a
 * function is one value, or an {@code Object[]} of any number of values.
 */
final class Values {

    private enum Constant {
        NIL,
        NULL
    }

    static final Object NIL = Constant.NIL;

    /** {@code cjson.null}, the only userdata. */
    static final Object NULL = Constant.NULL;

    static final Object[] NONE = {};

    private Values() {}

    static boolean isNil(Object value) {
        return value == Constant.NIL;
    }

    static boolean isTrue(Object value) {
        return value instanceof Boolean flag ? flag : !isNil(value);
    }

    static boolean isFunction(Object value) {
        return value instanceof Closure || value instanceof Builtin;
    }

    /** Whether a value is a string or is converted to one where a string is expected. */
    static boolean isText(Object value) {
        return value instanceof String || value instanceof Double;
    }

    static String type(Object value) {
        return switch (value) {
            case String _ -> "string";
            case Double _ -> "number";
            case Table _ -> "table";
            case Boolean _ -> "boolean";
            case Coroutine _ -> "thread";
            case Constant constant -> constant == Constant.NIL ? "nil" : "userdata";
            default -> "function";
        };
    }

    static int address(Object value) {
        return value instanceof HeapObject object ? object.address : 0;
    }

    /** Converts a value as {@code tostring} does in the absence of a metamethod. */
    static String text(Object value, Meter meter) {
        if (value instanceof String text) {
            return text;
        }
        meter.allocate(Meter.OBJECT_BYTES);
        return switch (value) {
            case Double number -> Numbers.format(number, Numbers.DISPLAY_DIGITS, meter);
            case Boolean flag -> flag.toString();
            case Constant constant -> constant == Constant.NIL ? "nil" : "userdata: (nil)";
            default -> type(value) + ": 0x" + HexFormat.of().toHexDigits(address(value));
        };
    }

    /** Compares two values without metamethods. */
    static boolean areEqual(Object left, Object right, Meter meter) {
        if (left instanceof Double number) {
            return right instanceof Double other && number.doubleValue() == other.doubleValue();
        }
        if (left instanceof String text && right instanceof String other && text.length() == other.length()) {
            meter.compare(text.length());
        }
        return left.equals(right);
    }

    static Object[] multipleValues(Object... values) {
        return values;
    }

    /** Returns one value of a function's result, counted from 0. */
    static Object at(Object result, int index) {
        if (result instanceof Object[] values) {
            return index < values.length ? values[index] : NIL;
        }
        return index == 0 ? result : NIL;
    }

    static Object[] all(Object result) {
        return result instanceof Object[] values ? values : new Object[] {result};
    }

    static Object[] prepend(Object first, Object[] others) {
        Object[] values = new Object[others.length + 1];
        values[0] = first;
        System.arraycopy(others, 0, values, 1, others.length);
        return values;
    }

    static String fromBytes(Bytes bytes) {
        return new String(bytes.toArray(), ISO_8859_1);
    }

    static Bytes toBytes(String string) {
        return Bytes.wrap(string.getBytes(ISO_8859_1));
    }

    static String fromUnicode(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    static String toUnicode(String string) {
        return new String(string.getBytes(ISO_8859_1), UTF_8);
    }

    /** Returns the part of a string that a C function would see. */
    static String untilZero(String string) {
        int end = string.indexOf(0);
        return end < 0 ? string : string.substring(0, end);
    }

    /** Decodes a string for an error or status reply, which cannot contain a line break. */
    static String toLine(String string) {
        return toUnicode(untilZero(string).replace('\r', ' ').replace('\n', ' '));
    }
}
