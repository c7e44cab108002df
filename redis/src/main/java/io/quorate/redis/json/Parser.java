package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.json.Decimals.Precision;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Validates JSON (RFC 8259) and makes it canonical, with the error messages of Redis. It copies the text only from the first
 * place that has to change.
 */
public final class Parser {
    /** The most arrays and objects that may enclose each other. */
    static final int MAX_NESTING = 127;

    static final String TOO_DEEP = "recursion limit exceeded";

    private static final int END = -1;

    /** A decimal of this many digits is the shortest spelling of its value. */
    private static final int EXACT_DIGITS = 15;

    private static final int MAX_NUMBER_BYTES = 4_096;
    private static final Bytes MAX_UNSIGNED = Bytes.utf8(Long.toUnsignedString(-1));
    private static final Bytes MIN_SIGNED = Bytes.utf8(Long.toString(Long.MIN_VALUE));

    /** A fraction that starts so is printed with an exponent. */
    private static final Bytes FIVE_ZEROS = Bytes.utf8("00000");

    /** The least code point that needs so many continuation bytes in UTF-8. */
    private static final int[] MIN_CODE_POINTS = {0, 0x80, 0x800, 0x10000};

    private final Bytes in;
    private final Meter meter;
    private final @Nullable Precision precision;
    private final Text out;
    private int at;

    /** The input before this position is in {@link #out}. */
    private int copied;

    /** The hashes of the member names of all open objects. */
    private int[] hashes = new int[32];

    private int names;

    private Parser(Bytes in, Meter meter, @Nullable Precision precision) {
        this.in = in;
        this.meter = meter;
        this.precision = precision;
        this.out = new Text(meter);
    }

    public static Bytes canonical(Bytes json, Meter meter) throws CommandException {
        return canonical(json, meter, null);
    }

    /** @param precision to which the numbers of arrays are rounded */
    static Bytes canonical(Bytes json, Meter meter, @Nullable Precision precision) throws CommandException {
        meter.allowFor(json.length());
        meter.pass(2L * json.length());
        Parser parser = new Parser(json, meter, precision);
        parser.value(0, null);
        if (parser.next() != END) {
            throw parser.error("trailing characters");
        }
        return parser.copied == 0 ? json : parser.flush(json.length()).toBytes();
    }

    private void value(int depth, @Nullable Precision rounding) throws CommandException {
        meter.charge(1);
        switch (next()) {
            case '{' -> object(depth + 1);
            case '[' -> array(depth + 1);
            case '"' -> string();
            case 't' -> word("true");
            case 'f' -> word("false");
            case 'n' -> word("null");
            case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> number(rounding);
            default -> throw unexpected("expected value", "a value");
        }
    }

    private void array(int depth) throws CommandException {
        Precision rounding = precision;
        for (boolean hasMore = open(depth, ']'); hasMore; hasMore = continues(']')) {
            rounding = next() == '-' || isDigit(peek()) ? rounding : null;
            value(depth, rounding);
        }
    }

    private void object(int depth) throws CommandException {
        int start = outputPosition(at);
        int first = names;
        for (boolean hasMore = open(depth, '}'); hasMore; hasMore = continues('}')) {
            if (next() != '"') {
                throw unexpected("key must be a string", "an object");
            }
            if (names == hashes.length) {
                meter.hold((long) Integer.BYTES * names);
                hashes = Arrays.copyOf(hashes, 2 * names);
            }
            hashes[names++] = string();
            if (next() != ':') {
                throw unexpected("expected `:`", "an object");
            }
            at++;
            value(depth, null);
        }
        Arrays.sort(hashes, first, names);
        boolean mayRepeat = false;
        for (int index = first + 1; index < names; index++) {
            mayRepeat |= hashes[index] == hashes[index - 1];
        }
        names = first;
        if (mayRepeat) {
            removeRepeatedMembers(start);
        }
    }

    /** The last value of a name takes the place of its first. */
    private void removeRepeatedMembers(int start) throws CommandException {
        flush(at);
        long heldBytes = meter.heldBytes();
        Map<Bytes, Node> members = Node.of(out.cut(start), meter).members();
        out.add('{');
        for (Node member : members.values()) {
            out.separate().add(member.withName());
        }
        out.add('}');
        meter.releaseTo(heldBytes);
    }

    /** Enters an array or object; returns whether it has an element. */
    private boolean open(int depth, char closing) throws CommandException {
        if (depth > MAX_NESTING) {
            throw error(TOO_DEEP);
        }
        at++;
        if (next() == END) {
            throw unexpected("", closing == ']' ? "a list" : "an object");
        }
        return !accept(closing);
    }

    private boolean continues(char closing) throws CommandException {
        next();
        if (accept(closing)) {
            return false;
        }
        if (!accept(',')) {
            throw unexpected("expected `,` or `" + closing + "`", closing == ']' ? "a list" : "an object");
        }
        if (next() == closing || peek() == END) {
            throw unexpected("trailing comma", "a value");
        }
        return true;
    }

    private void word(String word) throws CommandException {
        for (int index = 0; index < word.length(); index++) {
            if (!accept(word.charAt(index))) {
                throw unexpected("expected ident", "a value");
            }
        }
    }

    /** Returns a hash of the string's code points. */
    private int string() throws CommandException {
        int hash = 0;
        at++;
        for (int next = peek(); next != '"'; next = peek()) {
            if (next < ' ') {
                throw unexpected("control character (\\u0000-\\u001F) found while parsing a string", "a string");
            }
            at++;
            hash = 31 * hash + (next == '\\' ? escape() : next < 0x80 ? next : multibyte(next));
        }
        at++;
        return hash;
    }

    private int multibyte(int lead) throws CommandException {
        int more = lead >= 0xF0 ? 3 : lead >= 0xE0 ? 2 : 1;
        int code = lead & (0x3F >> more);
        boolean isValid = lead >= 0xC0 && lead < 0xF8;
        for (int left = more; left > 0; left--, at++) {
            isValid &= peek() >> 6 == 2;
            code = code << 6 | (peek() & 0x3F);
        }
        if (!isValid || code < MIN_CODE_POINTS[more] || code > Character.MAX_CODE_POINT || isSurrogate(code)) {
            throw new CommandException("Couldn't parse as UTF-8 string");
        }
        return code;
    }

    private int escape() throws CommandException {
        int start = at - 1;
        int letter = Text.ESCAPES.indexOf(peek());
        if (letter >= 0) {
            at++;
            return Text.ESCAPED.charAt(letter);
        }
        int code = accept('/') ? '/' : hexadecimal();
        if (Character.isHighSurrogate((char) code)) {
            if (!accept('\\') || peek() != 'u') {
                throw unexpected("unexpected end of hex escape", "a string");
            }
            char low = (char) hexadecimal();
            code = Character.isLowSurrogate(low) ? Character.toCodePoint((char) code, low) : code;
        }
        if (isSurrogate(code)) {
            at--;
            throw error("lone leading surrogate in hex escape");
        }
        meter.charge(2);
        replace(start).escape(Bytes.utf8(Character.toString(code)));
        return code;
    }

    private static boolean isSurrogate(int code) {
        return code >= Character.MIN_SURROGATE && code <= Character.MAX_SURROGATE;
    }

    private int hexadecimal() throws CommandException {
        int code = 0;
        boolean isValid = accept('u');
        for (int left = 4; left > 0; left--, at++) {
            int digit = Character.digit(peek(), 16);
            if (!isValid || digit < 0) {
                throw unexpected("invalid escape", "a string");
            }
            code = code << 4 | digit;
        }
        return code;
    }

    private void number(@Nullable Precision rounding) throws CommandException {
        int start = at;
        boolean isNegative = accept('-');
        boolean isFraction = accept('0');
        if (isFraction && isDigit(peek())) {
            throw error("invalid number");
        }
        int digits = isFraction ? 1 : digits();
        int decimals = accept('.') ? digits() : 0;
        boolean isCanonical = decimals == 0
                ? isInteger(start, isNegative ? MIN_SIGNED : MAX_UNSIGNED) && !(isNegative && isFraction)
                : digits + decimals <= EXACT_DIGITS
                        && (decimals == 1 || in.at(at - 1) != '0')
                        && !(isFraction && in.hasAt(at - decimals, FIVE_ZEROS));
        if (accept('e') || accept('E')) {
            isCanonical = false;
            at += peek() == '+' || peek() == '-' ? 1 : 0;
            digits();
        }
        if (!isCanonical || rounding != null) {
            rewriteNumber(start, rounding == null ? Precision.FP64 : rounding);
        }
    }

    private boolean isInteger(int start, Bytes extreme) {
        return at - start < extreme.length()
                || (at - start == extreme.length() && in.view(start, at).compareTo(extreme) <= 0);
    }

    private void rewriteNumber(int start, Precision rounding) throws CommandException {
        if (at - start > MAX_NUMBER_BYTES) {
            throw CommandException.limit("ERR a number has at most " + MAX_NUMBER_BYTES + " characters");
        }
        meter.charge(rounding.steps() + (at - start) / 2);
        double number = Double.parseDouble(new String(in.view(start, at).toArray(), StandardCharsets.ISO_8859_1));
        double rounded = rounding.shorten(number);
        if (Double.isInfinite(rounded)) {
            at--;
            throw error(Double.isInfinite(number) ? "number out of range" : "value out of range for " + rounding);
        }
        replace(start).decimal(rounded);
    }

    private int digits() throws CommandException {
        int start = at;
        while (isDigit(peek())) {
            at++;
        }
        if (at == start) {
            throw unexpected("invalid number", "a value");
        }
        return at - start;
    }

    static boolean isDigit(int character) {
        return character >= '0' && character <= '9';
    }

    /** Skips white space, and returns the byte after it. */
    private int next() throws CommandException {
        int start = at;
        int next = peek();
        while (next == ' ' || next == '\n' || next == '\r' || next == '\t') {
            at++;
            next = peek();
        }
        if (at > start) {
            replace(start);
        }
        return next;
    }

    private int peek() {
        return at < in.length() ? in.at(at) & 0xFF : END;
    }

    private boolean accept(char expected) {
        boolean isNext = peek() == expected;
        at += isNext ? 1 : 0;
        return isNext;
    }

    /** Leaves out the input from {@code start} to the current position. The caller may add something in its place. */
    private Text replace(int start) throws CommandException {
        flush(start);
        copied = at;
        return out;
    }

    private Text flush(int end) throws CommandException {
        out.reserve(copied == 0 ? in.length() : 0).add(in, copied, end);
        copied = end;
        return out;
    }

    private int outputPosition(int position) {
        return out.length() + position - copied;
    }

    private CommandException unexpected(String message, String enclosing) {
        return error(peek() == END ? "EOF while parsing " + enclosing : message);
    }

    private CommandException error(String message) {
        int line = 1;
        int column = 0;
        for (int position = 0; position <= at && position < in.length(); position++) {
            line += in.at(position) == '\n' ? 1 : 0;
            column = in.at(position) == '\n' ? 0 : column + 1;
        }
        return new CommandException(message + " at line " + line + " column " + column);
    }
}
