package io.quorate.lua;

import io.quorate.lua.Builtin.Call;
import java.util.HexFormat;

/** Matches a Lua pattern by backtracking. Every step is charged, so a pathological pattern exceeds the budget. */
final class PatternMatcher {

    /** The limit of the captures and repetitions that one match has entered. */
    static final int MAX_DEPTH = 200;

    private static final int MAX_CAPTURES = 32;
    private static final int NO_MATCH = -1;

    /** The end of a capture whose closing parenthesis has not been reached. */
    private static final int OPEN = -1;

    /** The end of the capture {@code ()}, whose value is its position. */
    private static final int POSITION = -2;

    private final Call call;
    private final Meter meter;
    private final String text;
    private final String pattern;
    final boolean isAnchored;
    private final int[] captureStarts = new int[MAX_CAPTURES];
    private final int[] captureEnds = new int[MAX_CAPTURES];
    private int captures;
    private int depth;
    private int start;
    private int end;

    PatternMatcher(Call call, String text, String pattern, boolean allowsAnchor) {
        this.call = call;
        this.meter = call.meter;
        this.text = text;
        meter.charge(8 + pattern.length() / 16);
        this.pattern = Values.untilZero(pattern);
        this.isAnchored = allowsAnchor && pattern.startsWith("^");
    }

    /** Finds the first match at or after an offset. */
    boolean find(int from) {
        for (start = from; start <= (isAnchored ? from : text.length()); start++) {
            captures = 0;
            end = match(start, isAnchored ? 1 : 0);
            if (end != NO_MATCH) {
                return true;
            }
        }
        return false;
    }

    int start() {
        return start;
    }

    int end() {
        return end;
    }

    /** The offset at which to look for the next match. */
    int nextOffset() {
        return end == start ? end + 1 : end;
    }

    String matched() {
        return meter.substring(text, start, end);
    }

    /** Returns a capture, counted from 0. In a pattern without captures, the first is the whole match. */
    Object capture(int index) {
        if (index >= captures) {
            if (index > 0) {
                throw error("invalid capture index");
            }
            return matched();
        }
        return switch (captureEnds[index]) {
            case OPEN -> throw error("unfinished capture");
            case POSITION -> captureStarts[index] + 1.0;
            default -> meter.substring(text, captureStarts[index], captureEnds[index]);
        };
    }

    Object[] captures(boolean orWholeMatch) {
        Object[] values = new Object[captures == 0 && orWholeMatch ? 1 : captures];
        for (int index = 0; index < values.length; index++) {
            values[index] = capture(index);
        }
        return values;
    }

    private LuaError error(String message) {
        meter.unwind(depth);
        return call.error(message);
    }

    private char patternAt(int index) {
        return index < pattern.length() ? pattern.charAt(index) : 0;
    }

    /** Matches the rest of the pattern at an offset of the text, and returns the end of the match. */
    private int match(int offset, int item) {
        if (++depth > MAX_DEPTH) {
            throw meter.refuse(
                    "a pattern of the script has more than " + MAX_DEPTH + " captures and repetitions", depth);
        }
        meter.charge(1);
        int result = matchItems(offset, item);
        depth--;
        return result;
    }

    private int matchItems(int firstOffset, int firstItem) {
        int offset = firstOffset;
        int item = firstItem;
        while (offset != NO_MATCH && item < pattern.length()) {
            meter.charge(1);
            char first = pattern.charAt(item);
            char second = patternAt(item + 1);
            if (first == '(' || first == ')') {
                return first == '(' ? openCapture(offset, item + 1) : closeCapture(offset, item + 1);
            } else if (first == '$' && second == 0) {
                return offset == text.length() ? offset : NO_MATCH;
            } else if (first == '%' && second == 'b') {
                offset = matchBalanced(offset, patternAt(item + 2), patternAt(item + 3));
                item += 4;
            } else if (first == '%' && second == 'f') {
                offset = isFrontier(offset, item + 2) ? offset : NO_MATCH;
                item = classEnd(item + 2);
            } else if (first == '%' && Numbers.isDigit(second)) {
                offset = matchCapture(offset, second - '1');
                item += 2;
            } else {
                int itemEnd = classEnd(item);
                char quantifier = patternAt(itemEnd);
                if (quantifier == '*' || quantifier == '+' || quantifier == '?') {
                    return matchLongest(offset, item, itemEnd, quantifier);
                }
                if (quantifier == '-') {
                    return matchShortest(offset, item, itemEnd);
                }
                offset = matchesAt(offset, item, itemEnd) ? offset + 1 : NO_MATCH;
                item = itemEnd;
            }
        }
        return offset;
    }

    private int matchLongest(int offset, int item, int itemEnd, char quantifier) {
        int limit = quantifier == '?' ? 1 : Integer.MAX_VALUE;
        int count = 0;
        while (count < limit && matchesAt(offset + count, item, itemEnd)) {
            meter.charge(1);
            count++;
        }
        for (; count >= (quantifier == '+' ? 1 : 0); count--) {
            int result = match(offset + count, itemEnd + 1);
            if (result != NO_MATCH) {
                return result;
            }
        }
        return NO_MATCH;
    }

    private int matchShortest(int offset, int item, int itemEnd) {
        for (int next = offset; ; next++) {
            int result = match(next, itemEnd + 1);
            if (result != NO_MATCH || !matchesAt(next, item, itemEnd)) {
                return result;
            }
        }
    }

    private int openCapture(int offset, int item) {
        if (captures == MAX_CAPTURES) {
            throw error("too many captures");
        }
        boolean isPosition = patternAt(item) == ')';
        captureStarts[captures] = offset;
        captureEnds[captures++] = isPosition ? POSITION : OPEN;
        int result = match(offset, isPosition ? item + 1 : item);
        if (result == NO_MATCH) {
            captures--;
        }
        return result;
    }

    private int closeCapture(int offset, int item) {
        int index = captures - 1;
        while (index >= 0 && captureEnds[index] != OPEN) {
            index--;
        }
        if (index < 0) {
            throw error("invalid pattern capture");
        }
        captureEnds[index] = offset;
        int result = match(offset, item);
        if (result == NO_MATCH) {
            captureEnds[index] = OPEN;
        }
        return result;
    }

    private int matchCapture(int offset, int index) {
        if (index < 0 || index >= captures || captureEnds[index] == OPEN) {
            throw error("invalid capture index");
        }
        int length = captureEnds[index] - captureStarts[index];
        meter.scan(Math.max(0, length));
        return length >= 0 && text.regionMatches(offset, text, captureStarts[index], length)
                ? offset + length
                : NO_MATCH;
    }

    private int matchBalanced(int offset, char opener, char closer) {
        if (closer == 0) {
            throw error("unbalanced pattern");
        }
        if (offset == text.length() || text.charAt(offset) != opener) {
            return NO_MATCH;
        }
        int open = 1;
        int next = offset + 1;
        while (open > 0 && next < text.length()) {
            meter.charge(1);
            char character = text.charAt(next++);
            open += character == closer ? -1 : character == opener ? 1 : 0;
        }
        return open == 0 ? next : NO_MATCH;
    }

    private boolean isFrontier(int offset, int set) {
        if (patternAt(set) != '[') {
            throw error("missing '[' after '%f' in pattern");
        }
        int setEnd = classEnd(set);
        return !isInSet(offset == 0 ? 0 : text.charAt(offset - 1), set, setEnd)
                && isInSet(offset == text.length() ? 0 : text.charAt(offset), set, setEnd);
    }

    /** Returns the end of the character class that starts at an index of the pattern. */
    private int classEnd(int item) {
        char first = pattern.charAt(item);
        if (first == '%' && item + 1 == pattern.length()) {
            throw error("malformed pattern (ends with '%')");
        }
        if (first != '[') {
            return first == '%' ? item + 2 : item + 1;
        }
        int index = patternAt(item + 1) == '^' ? item + 2 : item + 1;
        do {
            meter.charge(1);
            if (index >= pattern.length()) {
                throw error("malformed pattern (missing ']')");
            }
            index += pattern.charAt(index) == '%' ? 2 : 1;
        } while (patternAt(index) != ']');
        return index + 1;
    }

    private boolean matchesAt(int offset, int item, int itemEnd) {
        if (offset >= text.length()) {
            return false;
        }
        char character = text.charAt(offset);
        return switch (pattern.charAt(item)) {
            case '.' -> true;
            case '%' -> isInClass(character, pattern.charAt(item + 1));
            case '[' -> isInSet(character, item, itemEnd);
            default -> pattern.charAt(item) == character;
        };
    }

    private boolean isInSet(char character, int set, int setEnd) {
        meter.charge((setEnd - set) / 3);
        boolean isComplement = pattern.charAt(set + 1) == '^';
        int index = isComplement ? set + 2 : set + 1;
        boolean isFound = false;
        while (!isFound && index < setEnd - 1) {
            char first = pattern.charAt(index++);
            if (first == '%') {
                isFound = isInClass(character, pattern.charAt(index++));
            } else if (pattern.charAt(index) == '-' && index + 1 < setEnd - 1) {
                isFound = first <= character && character <= pattern.charAt(index + 1);
                index += 2;
            } else {
                isFound = first == character;
            }
        }
        return isFound != isComplement;
    }

    /** Tests a class such as {@code %a} in the C locale. An upper-case name is the complement. */
    private static boolean isInClass(char character, char name) {
        boolean isComplement = name >= 'A' && name <= 'Z';
        boolean isLower = character >= 'a' && character <= 'z';
        boolean isUpper = character >= 'A' && character <= 'Z';
        boolean isAlphanumeric = isLower || isUpper || Numbers.isDigit(character);
        boolean isMember = switch (isComplement ? name + ('a' - 'A') : name) {
            case 'a' -> isLower || isUpper;
            case 'c' -> character < ' ' || character == 0x7f;
            case 'd' -> Numbers.isDigit(character);
            case 'l' -> isLower;
            case 'p' -> character > ' ' && character < 0x7f && !isAlphanumeric;
            case 's' -> Numbers.isSpace(character);
            case 'u' -> isUpper;
            case 'w' -> isAlphanumeric;
            case 'x' -> HexFormat.isHexDigit(character);
            case 'z' -> character == 0;
            default -> (character == name) != isComplement;
        };
        return isMember != isComplement;
    }
}
