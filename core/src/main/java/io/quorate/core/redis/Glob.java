package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.core.key.LongKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * A Redis glob pattern: {@code *} matches any bytes, {@code ?} one byte, and {@code [abc]}, {@code [a-z]} and {@code
 * [^a]} one byte of a class. A backslash escapes the next byte. Not thread-safe.
 *
 * <p>Each element of the pattern is parsed once, when a key first reaches it. Matching backtracks only to the last {@code
 * *}, so it takes at most key length × min(key length, pattern length) steps, however long the classes are. For a long key
 * that can be minutes, so a match without a budget {@linkplain #hasGivenUp gives up}.
 */
public final class Glob {
    /** The reply to a command whose pattern has given up. */
    public static final String TOO_SLOW = "ERR the pattern takes too long to match; use a shorter one";

    /** Only a long key can need as many steps. */
    private static final long MAX_STEPS = (long) LongKeys.SHORT_BYTES * LongKeys.SHORT_BYTES;

    private static final int STEPS_PER_WORK = 32;
    private static final int BYTE_VALUES = 256;
    private static final int NONE = -1;
    private static final int STAR = -2;
    private static final int ANY = -3;

    private final Bytes pattern;

    /** Each is a byte, {@link #STAR}, {@link #ANY}, {@link #NONE} for the end, or 256 plus an index of {@link #classes}. */
    private int[] elements = {};

    private final List<BitSet> classes = new ArrayList<>();
    private int parsed;
    private int parsedBytes;
    private int prefixBytes;

    /** The index of the element that ends the pattern, once that has been parsed. */
    private int end = NONE;

    private int lastStar = NONE;
    private long steps;
    private boolean hasGivenUp;

    public Glob(Bytes pattern) {
        this.pattern = pattern;
    }

    public Bytes pattern() {
        return pattern;
    }

    /** Returns the literal prefix shared by all matching keys. */
    public Bytes prefix() {
        return pattern.slice(0, prefixBytes());
    }

    private int prefixBytes() {
        while (prefixBytes < pattern.length() && "*?[\\".indexOf(pattern.at(prefixBytes)) < 0) {
            prefixBytes++;
        }
        return prefixBytes;
    }

    /** Returns the runs of literal bytes, each of which every matching key contains. */
    public List<Bytes> literals() {
        parseAll();
        List<Bytes> literals = new ArrayList<>();
        byte[] run = new byte[end + 1];
        int length = 0;
        for (int index = 0; index <= end; index++) {
            if (elements[index] >= 0 && elements[index] < BYTE_VALUES) {
                run[length++] = (byte) elements[index];
            } else if (length > 0) {
                literals.add(Bytes.copyOf(run, 0, length));
                length = 0;
            }
        }
        return literals;
    }

    /** Returns the steps that all matches have taken. */
    public long steps() {
        return steps;
    }

    /** Returns about the most steps that matching this key can take. */
    public long maxSteps(Bytes key) {
        return (long) key.length() * Math.clamp(pattern.length() - prefixBytes(), 1, key.length() + 1);
    }

    /** Charges the budget for those steps, and then matches. */
    public boolean matches(Bytes key, Budget budget) {
        return budget.charge(maxSteps(key) / STEPS_PER_WORK) && matchesUntil(key, Long.MAX_VALUE);
    }

    public boolean matches(Bytes key) {
        return matchesUntil(key, steps + MAX_STEPS);
    }

    /** Whether the last match has returned false only because it took too many steps. */
    public boolean hasGivenUp() {
        return hasGivenUp;
    }

    private boolean matchesUntil(Bytes key, long lastStep) {
        int at = 0;
        int index = 0;
        int star = NONE;
        int starAt = 0;
        boolean isAnchored = false;
        hasGivenUp = false;
        while (steps++ < lastStep) {
            if (index == parsed) {
                parseElement();
            }
            int element = elements[index];
            if (element == STAR) {
                star = index++;
                if (LongKeys.isLong(key)) {
                    parseAll();
                }
                // What follows the last asterisk can match only the end of the key.
                isAnchored = end != NONE && star == lastStar;
                at = isAnchored ? Math.max(at, key.length() - (end - index)) : at;
                starAt = at;
            } else if (at == key.length()) {
                return element == NONE;
            } else if (element == NONE && star != NONE && star == index - 1) {
                return true;
            } else if (contains(element, Byte.toUnsignedInt(key.at(at)))) {
                index++;
                at++;
            } else if (star != NONE && !isAnchored) {
                index = star + 1;
                at = ++starAt;
            } else {
                return false;
            }
        }
        hasGivenUp = true;
        return false;
    }

    private boolean contains(int element, int value) {
        return element == value
                || element == ANY
                || (element >= BYTE_VALUES && classes.get(element - BYTE_VALUES).get(value));
    }

    private void parseAll() {
        while (end == NONE) {
            parseElement();
        }
    }

    private void parseElement() {
        if (parsed == elements.length) {
            elements = Arrays.copyOf(elements, Math.max(16, 2 * parsed));
        }
        int first = remaining() > 0 ? next() : NONE;
        elements[parsed] = switch (first) {
            case NONE -> {
                end = parsed;
                yield NONE;
            }
            case '*' -> {
                while (skip('*')) {}
                lastStar = parsed;
                yield STAR;
            }
            case '?' -> ANY;
            case '[' -> parseClass();
            default -> first == '\\' && remaining() > 0 ? next() : first;
        };
        parsed++;
    }

    /** As in Redis, the end of the pattern also ends a class. */
    private int parseClass() {
        BitSet values = new BitSet(BYTE_VALUES);
        boolean isInverted = skip('^');
        while (remaining() > 0 && !skip(']')) {
            int first = next();
            if (first == '\\' && remaining() > 0) {
                values.set(next());
            } else {
                int last = remaining() > 1 && skip('-') ? next() : first;
                values.set(Math.min(first, last), Math.max(first, last) + 1);
            }
        }
        if (isInverted) {
            values.flip(0, BYTE_VALUES);
        }
        if (values.cardinality() == 1) {
            return values.nextSetBit(0);
        }
        classes.add(values);
        return BYTE_VALUES + classes.size() - 1;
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
