package io.quorate.core.redis;

import io.quorate.api.Bytes;

/**
 * A Redis glob pattern: {@code *} matches any bytes, {@code ?} one byte, and {@code [abc]}, {@code [a-z]} and {@code
 * [^a]} one byte of a class. A backslash escapes the next byte.
 *
 * <p>Matching takes O(pattern length × key length) time, because it backtracks only to the last {@code *}.
 */
public record Glob(Bytes pattern) {
    private static final int NONE = -1;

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
        int in = 0;
        int star = NONE;
        int starAt = 0;
        while (at < key.length()) {
            int after = in < pattern.length() ? step(key.at(at), in) : NONE;
            if (in < pattern.length() && pattern.at(in) == '*') {
                star = in++;
                starAt = at;
            } else if (after != NONE) {
                in = after;
                at++;
            } else if (star != NONE) {
                in = star + 1;
                at = ++starAt;
            } else {
                return false;
            }
        }
        while (in < pattern.length() && pattern.at(in) == '*') {
            in++;
        }
        return in == pattern.length();
    }

    /** Returns the index after the pattern element if the byte matches it, otherwise {@link #NONE}. */
    private int step(byte found, int in) {
        return switch (pattern.at(in)) {
            case '?' -> in + 1;
            case '[' -> oneOf(found, in + 1);
            case '\\' -> {
                int escaped = Math.min(in + 1, pattern.length() - 1);
                yield pattern.at(escaped) == found ? escaped + 1 : NONE;
            }
            default -> pattern.at(in) == found ? in + 1 : NONE;
        };
    }

    private int oneOf(byte found, int from) {
        int in = from;
        boolean inverted = in < pattern.length() && pattern.at(in) == '^';
        in += inverted ? 1 : 0;
        boolean matches = false;
        while (in < pattern.length() && pattern.at(in) != ']') {
            if (pattern.at(in) == '\\' && in + 1 < pattern.length()) {
                in++;
                matches |= pattern.at(in) == found;
            } else if (in + 2 < pattern.length() && pattern.at(in + 1) == '-') {
                matches |= isBetween(found, pattern.at(in), pattern.at(in + 2));
                in += 2;
            } else {
                matches |= pattern.at(in) == found;
            }
            in++;
        }
        return matches != inverted ? Math.min(in + 1, pattern.length()) : NONE;
    }

    private static boolean isBetween(byte found, byte one, byte other) {
        int value = Byte.toUnsignedInt(found);
        int least = Math.min(Byte.toUnsignedInt(one), Byte.toUnsignedInt(other));
        int max = Math.max(Byte.toUnsignedInt(one), Byte.toUnsignedInt(other));
        return value >= least && value <= max;
    }
}
