package io.quorate.core.redis;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A Redis glob pattern: {@code *} matches any bytes, {@code ?} one byte, and {@code [abc]}, {@code [a-z]} and {@code
 * [^a]} one byte of a class. A backslash escapes the next byte. Not thread-safe.
 *
 * <p>Each element of the pattern is parsed once, when a key first reaches it. Matching backtracks only to the last {@code
 * *}, so it takes at most key length × min(key length, pattern length) steps, however long the classes are.
 */
public final class Glob {
    private static final int NONE = -1;
    private static final int STEPS_PER_WORK = 32;
    private static final int BYTE_VALUES = 256;

    private static final int WORDS = BYTE_VALUES / Long.SIZE;

    private final Bytes pattern;

    /** For each element, the bytes that it matches, as a bit set. Asterisks and the end of the pattern match none. */
    private long[] sets = {};

    private boolean[] isStar = {};
    private int elements;

    /** The index of the element that ends the pattern, once that has been parsed. */
    private int end = NONE;

    private int parsedBytes;
    private long steps;

    public Glob(Bytes pattern) {
        this.pattern = pattern;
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

    /** Returns the runs of literal bytes, each of which every matching key contains. */
    public List<Bytes> literals() {
        while (end == NONE) {
            parseElement();
        }
        List<Bytes> literals = new ArrayList<>();
        byte[] run = new byte[end + 1];
        int length = 0;
        for (int index = 0; index <= end; index++) {
            int value = onlyValue(index);
            if (value != NONE) {
                run[length++] = (byte) value;
            } else if (length > 0) {
                literals.add(Bytes.copyOf(run, 0, length));
                length = 0;
            }
        }
        return literals;
    }

    /** Returns the byte that an element matches, or {@link #NONE} unless there is exactly one. */
    private int onlyValue(int index) {
        int values = 0;
        int value = NONE;
        for (int word = 0; word < WORDS; word++) {
            long set = sets[index * WORDS + word];
            values += Long.bitCount(set);
            value = set == 0 ? value : word * Long.SIZE + Long.numberOfTrailingZeros(set);
        }
        return values == 1 ? value : NONE;
    }

    /** Returns the steps that all matches have taken. */
    public long steps() {
        return steps;
    }

    /** Returns the most steps that matching this key can take. */
    public long maxSteps(Bytes key) {
        return (long) key.length() * Math.min(key.length() + 1, pattern.length());
    }

    /** Charges the budget for those steps, and then matches. */
    public boolean matches(Bytes key, Budget budget) {
        return budget.charge(maxSteps(key) / STEPS_PER_WORK) && matches(key);
    }

    public boolean matches(Bytes key) {
        int at = 0;
        int index = 0;
        int star = NONE;
        int starAt = 0;
        while (true) {
            steps++;
            if (index == elements) {
                parseElement();
            }
            if (isStar[index]) {
                star = index++;
                starAt = at;
            } else if (index == end && (at == key.length() || (star != NONE && star == index - 1))) {
                return true;
            } else if (at == key.length()) {
                return false;
            } else if (contains(index, Byte.toUnsignedInt(key.at(at)))) {
                index++;
                at++;
            } else if (star != NONE) {
                index = star + 1;
                at = ++starAt;
            } else {
                return false;
            }
        }
    }

    private boolean contains(int index, int value) {
        return (sets[index * WORDS + (value >> 6)] & (1L << value)) != 0;
    }

    private void parseElement() {
        if (elements == isStar.length) {
            isStar = Arrays.copyOf(isStar, Math.max(4, 2 * elements));
            sets = Arrays.copyOf(sets, isStar.length * WORDS);
        }
        int first = remaining() > 0 ? next() : NONE;
        switch (first) {
            case NONE -> end = elements;
            case '*' -> {
                while (skip('*')) {}
                isStar[elements] = true;
            }
            case '?' -> invert();
            case '[' -> parseClass();
            default -> add(first == '\\' && remaining() > 0 ? next() : first);
        }
        elements++;
    }

    /** As in Redis, the end of the pattern also ends a class. */
    private void parseClass() {
        boolean isInverted = skip('^');
        while (remaining() > 0 && !skip(']')) {
            int first = next();
            if (first == '\\' && remaining() > 0) {
                add(next());
            } else {
                int last = remaining() > 1 && skip('-') ? next() : first;
                add(Math.min(first, last), Math.max(first, last));
            }
        }
        if (isInverted) {
            invert();
        }
    }

    private void add(int value) {
        add(value, value);
    }

    private void add(int first, int last) {
        for (int word = first >> 6; word <= last >> 6; word++) {
            sets[elements * WORDS + word] |=
                    (word == first >> 6 ? -1L << first : -1L) & (word == last >> 6 ? -1L >>> ~last : -1L);
        }
    }

    private void invert() {
        for (int word = 0; word < WORDS; word++) {
            sets[elements * WORDS + word] ^= -1L;
        }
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
