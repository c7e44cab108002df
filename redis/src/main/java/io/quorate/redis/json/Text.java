package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.redis.CommandException;
import java.util.Arrays;

/** A metered buffer for canonical JSON text. */
public final class Text {

    /** The characters that have a short escape, and the letters of their escapes. */
    static final String ESCAPED = "\"\\\b\f\n\r\t";

    static final String ESCAPES = "\"\\bfnrt";

    private static final int MIN_BYTES = 32;

    private final Meter meter;
    private byte[] bytes = new byte[0];
    private int length;

    public Text(Meter meter) {
        this.meter = meter;
    }

    int length() {
        return length;
    }

    /** Makes room for this many more bytes. */
    Text reserve(long more) throws CommandException {
        long needed = length + more;
        if (needed > bytes.length) {
            if (needed > Limits.MAX_STRING_BYTES) {
                throw CommandException.limit("ERR the result has more than " + Limits.MAX_STRING_BYTES + " bytes");
            }
            int capacity = (int) Math.max(needed, Math.max(MIN_BYTES, bytes.length * 3L / 2));
            meter.pass(capacity - bytes.length);
            meter.hold(capacity);
            int before = bytes.length;
            bytes = Arrays.copyOf(bytes, capacity);
            meter.hold(-before);
        }
        return this;
    }

    public Text add(char ascii) throws CommandException {
        reserve(1).bytes[length++] = (byte) ascii;
        return this;
    }

    public Text add(String ascii) throws CommandException {
        return add(Bytes.utf8(ascii));
    }

    Text add(Bytes more) throws CommandException {
        return add(more, 0, more.length());
    }

    Text add(Bytes source, int from, int to) throws CommandException {
        source.copyTo(from, to, reserve(to - from).bytes, length);
        length += to - from;
        return this;
    }

    /** Adds a comma, unless the text ends with the start of an array or object. */
    public Text separate() throws CommandException {
        return length == 0 || bytes[length - 1] == '[' || bytes[length - 1] == '{' ? this : add(',');
    }

    void dropTrailingComma() {
        length -= length > 0 && bytes[length - 1] == ',' ? 1 : 0;
    }

    /** Adds a string with its quotes. */
    public Text quote(Bytes content) throws CommandException {
        return reserve(content.length() + 2L).add('"').escape(content).add('"');
    }

    Text escape(Bytes content) throws CommandException {
        for (int at = 0; at < content.length(); at++) {
            char next = (char) (content.at(at) & 0xFF);
            if (next >= ' ' && next != '"' && next != '\\') {
                add(next);
            } else if (ESCAPED.indexOf(next) >= 0) {
                add('\\').add(ESCAPES.charAt(ESCAPED.indexOf(next)));
            } else {
                add("\\u00").add(Character.forDigit(next >> 4, 16)).add(Character.forDigit(next & 15, 16));
            }
        }
        return this;
    }

    /** Adds a number that is no integer to JSON, even if it has no fraction. */
    public Text decimal(double number) throws CommandException {
        meter.charge(Decimals.STEPS);
        return add(Decimals.format(number));
    }

    /** Removes the end of the text from this position, and returns it. */
    Bytes cut(int from) throws CommandException {
        meter.hold(length - from);
        Bytes end = Bytes.copyOf(bytes, from, length - from);
        length = from;
        return end;
    }

    /** The buffer must not be used afterwards. */
    public Bytes toBytes() {
        return Bytes.wrap(bytes, 0, length);
    }
}
