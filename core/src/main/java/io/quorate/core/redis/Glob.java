package io.quorate.core.redis;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A Redis glob pattern: {@code *} matches any bytes, {@code ?} one byte, and {@code [abc]}, {@code [a-z]} and {@code
 * [^a]} one byte of a class. A backslash escapes the next byte. Not thread-safe.
 *
 * <p>Each element of the pattern is parsed once, when a key first reaches it. Matching backtracks only to the last {@code
 * *}, so it takes at most key length × min(key length, pattern length) steps, however long the classes are.
 */
public final class Glob {
    private static final int NONE = -1;
    private static final int BYTE_VALUES = 256;

    /** An element is the set of bytes that it matches. This one stands for any number of asterisks. */
    private static final BitSet STAR = new BitSet();

    private static final BitSet ANY = range(0, BYTE_VALUES - 1);
    private static final List<BitSet> LITERALS = IntStream.range(0, BYTE_VALUES)
            .mapToObj(value -> range(value, value))
            .toList();

    private final Bytes pattern;
    private final List<BitSet> elements = new ArrayList<>();
    private int parsedBytes;

    public Glob(Bytes pattern) {
        this.pattern = pattern;
    }

    private static BitSet range(int first, int last) {
        BitSet bytes = new BitSet(BYTE_VALUES);
        bytes.set(first, last + 1);
        return bytes;
    }

    public Bytes pattern() {
        return pattern;
    }

    /** Returns the literal prefix shared by all matching keys. */
    public Bytes prefix() {
        int length = 0;
        while (length < pattern.length() && "*?[\\".indexOf(pattern.at(length)) < 0) {
            length++;
        }
        return pattern.slice(0, length);
    }

    public boolean matches(Bytes key) {
        int at = 0;
        int index = 0;
        int star = NONE;
        int starAt = 0;
        while (at < key.length()) {
            if (isStar(index)) {
                star = index++;
                starAt = at;
                if (!has(index)) {
                    return true;
                }
            } else if (has(index) && elements.get(index).get(Byte.toUnsignedInt(key.at(at)))) {
                index++;
                at++;
            } else if (star != NONE) {
                index = star + 1;
                at = ++starAt;
            } else {
                return false;
            }
        }
        return !has(isStar(index) ? index + 1 : index);
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isStar(int index) {
        return has(index) && elements.get(index) == STAR;
    }

    /** Whether the pattern has an element at this index, which is at most one past those that were parsed. */
    private boolean has(int index) {
        if (index == elements.size() && remaining() > 0) {
            elements.add(parseElement());
        }
        return index < elements.size();
    }

    private BitSet parseElement() {
        int first = next();
        return switch (first) {
            case '*' -> {
                while (skip('*')) {}
                yield STAR;
            }
            case '?' -> ANY;
            case '[' -> parseClass();
            default -> LITERALS.get(first == '\\' && remaining() > 0 ? next() : first);
        };
    }

    /** As in Redis, the end of the pattern also ends a class. */
    private BitSet parseClass() {
        BitSet bytes = new BitSet(BYTE_VALUES);
        boolean isInverted = skip('^');
        while (remaining() > 0 && !skip(']')) {
            int first = next();
            if (first == '\\' && remaining() > 0) {
                bytes.set(next());
            } else {
                int last = remaining() > 1 && skip('-') ? next() : first;
                bytes.set(Math.min(first, last), Math.max(first, last) + 1);
            }
        }
        if (isInverted) {
            bytes.flip(0, BYTE_VALUES);
        }
        return bytes;
    }

    private int remaining() {
        return pattern.length() - parsedBytes;
    }

    private int next() {
        return Byte.toUnsignedInt(pattern.at(parsedBytes++));
    }

    private boolean skip(char expected) {
        boolean isNext = remaining() > 0 && pattern.at(parsedBytes) == expected;
        parsedBytes += isNext ? 1 : 0;
        return isNext;
    }
}
