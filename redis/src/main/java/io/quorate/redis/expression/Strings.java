package io.quorate.redis.expression;

import io.quorate.api.Bytes;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;

/** The string functions. As in Redis, they work on bytes, not on characters. */
final class Strings {
    private static final Bytes NULL_TEXT = Bytes.utf8("(null)");

    private Strings() {}

    /** Returns one character for each byte. */
    static String decode(Bytes bytes) {
        return new String(bytes.toArray(), StandardCharsets.ISO_8859_1);
    }

    static Bytes encode(String text) {
        return Bytes.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Maps the ASCII alphabet that starts at {@code from} to the one that starts at {@code to}. */
    static Value changeCase(Value value, char from, char to) {
        if (!(value instanceof Value.Text(Bytes text))) {
            return Value.NULL;
        }
        byte[] bytes = text.toArray();
        for (int index = 0; index < bytes.length; index++) {
            if (bytes[index] >= from && bytes[index] <= from + ('z' - 'a')) {
                bytes[index] = (byte) (bytes[index] - from + to);
            }
        }
        return new Value.Text(Bytes.wrap(bytes));
    }

    /** Counts occurrences, which may overlap, in linear time (Knuth, Morris and Pratt, 1977). */
    static int occurrences(Bytes text, Bytes part) throws CommandException {
        if (part.isEmpty() || part.length() > text.length()) {
            return part.isEmpty() ? text.length() + 1 : 0;
        }
        Expression.checkComputed((long) Integer.BYTES * part.length());
        int[] borders = new int[part.length() + 1];
        for (int length = 2; length <= part.length(); length++) {
            borders[length] = extend(part, borders, borders[length - 1], part.at(length - 1));
        }
        int count = 0;
        int matched = 0;
        for (int index = 0; index < text.length(); index++) {
            matched = extend(part, borders, matched, text.at(index));
            count += matched == part.length() ? 1 : 0;
        }
        return count;
    }

    /** Returns the length of the longest prefix of {@code part} that matches after one more byte. */
    private static int extend(Bytes part, int[] borders, int matched, byte next) {
        int length = matched;
        while (length > 0 && (length == part.length() || part.at(length) != next)) {
            length = borders[length];
        }
        return part.at(length) == next ? length + 1 : 0;
    }

    /** A negative offset counts from the end, and a negative count leaves out that many bytes at the end. */
    static Value substring(Bytes text, int offset, int count) {
        int from = offset < 0 ? text.length() + offset : offset;
        long to = count < 0 ? text.length() + count : Math.min(text.length(), (long) from + count);
        return new Value.Text(from < 0 || from >= to ? Bytes.EMPTY : text.slice(from, (int) to));
    }

    static Value format(Bytes pattern, List<Value> arguments) throws CommandException {
        BytePacker out = new BytePacker(pattern.length());
        long length = pattern.length();
        Iterator<Value> remaining = arguments.iterator();
        int position = 0;
        while (position < pattern.length()) {
            byte next = pattern.at(position++);
            if (next != '%') {
                out.bigEndian(next, 1);
                continue;
            }
            if (position == pattern.length()) {
                throw new CommandException("Bad format string!");
            }
            byte specifier = pattern.at(position++);
            if (specifier == '%') {
                out.bigEndian('%', 1);
            } else if (!remaining.hasNext()) {
                throw new CommandException("Not enough arguments for format");
            } else if (specifier != 's') {
                throw new CommandException("Unknown format specifier passed");
            } else {
                Value argument = remaining.next();
                Bytes text = argument instanceof Value.Null ? NULL_TEXT : argument.toText();
                length += text.length();
                Expression.checkComputed(length);
                out.raw(text);
            }
        }
        return new Value.Text(out.toBytes());
    }

    /** Splits at any of the separators, trims the bytes in {@code padding} from each part, and drops empty parts. */
    static Value.Array split(Bytes text, Bytes separators, Bytes padding) throws CommandException {
        BitSet separates = setOf(separators);
        BitSet pads = setOf(padding);
        List<Value> parts = new ArrayList<>();
        int start = 0;
        for (int index = 0; index <= text.length(); index++) {
            if (index < text.length() && !separates.get(text.at(index) & 0xFF)) {
                continue;
            }
            int end = index;
            while (start < end && pads.get(text.at(start) & 0xFF)) {
                start++;
            }
            while (start < end && pads.get(text.at(end - 1) & 0xFF)) {
                end--;
            }
            if (start < end) {
                Expression.checkComputed((long) parts.size() * Reply.ELEMENT_BYTES);
                parts.add(new Value.Text(text.slice(start, end)));
            }
            start = index + 1;
        }
        return new Value.Array(parts);
    }

    private static BitSet setOf(Bytes bytes) {
        BitSet set = new BitSet();
        for (int index = 0; index < bytes.length(); index++) {
            set.set(bytes.at(index) & 0xFF);
        }
        return set;
    }
}
