package io.quorate.client.json;

import io.quorate.api.Bytes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A strict RFC 8259 parser. It rejects trailing content, duplicate member names, lone surrogates, numbers of
 * more than 100 digits, and nesting deeper than {@link #MAX_DEPTH}.
 *
 * <p>The caller limits the input size; the parsed value needs a small multiple of that.
 */
public final class JsonReader {
    static final int MAX_DEPTH = 32;

    private static final Pattern NUMBER =
            Pattern.compile("-?(?:0|[1-9]\\d{0,99})(?:\\.\\d{1,100})?(?:[eE][+-]?\\d{1,9})?");
    private static final int HEX_DIGITS = 4;

    private final String text;
    private int at;

    private JsonReader(String text) {
        this.text = text;
    }

    /** Returns the value, or empty if the bytes are not valid JSON. */
    public static Optional<Json> read(Bytes bytes) {
        return bytes.asUtf8().flatMap(text -> {
            try {
                return Optional.of(new Json(new JsonReader(text).document()));
            } catch (MalformedException malformed) {
                return Optional.empty();
            }
        });
    }

    /** Signals a syntax error within this class. */
    private static final class MalformedException extends Exception {
        MalformedException() {
            super("invalid JSON", null, false, false);
        }
    }

    private Object document() throws MalformedException {
        Object value = value(0);
        skipSpace();
        require(at == text.length());
        return value;
    }

    private Object value(int depth) throws MalformedException {
        skipSpace();
        return switch (peek()) {
            case '{' -> members(depth + 1);
            case '[' -> elements(depth + 1);
            case '"' -> string();
            case 't' -> literal("true", true);
            case 'f' -> literal("false", false);
            case 'n' -> literal("null", Json.NULL.value());
            default -> number();
        };
    }

    private Object members(int depth) throws MalformedException {
        require(depth <= MAX_DEPTH);
        Map<String, Object> members = new LinkedHashMap<>();
        at++;
        if (skipSpaceAnd('}')) {
            return members;
        }
        do {
            skipSpace();
            require(peek() == '"');
            String name = string();
            require(skipSpaceAnd(':'));
            require(members.put(name, value(depth)) == null);
        } while (skipSpaceAnd(','));
        require(skipSpaceAnd('}'));
        return members;
    }

    private Object elements(int depth) throws MalformedException {
        require(depth <= MAX_DEPTH);
        List<Object> elements = new ArrayList<>();
        at++;
        if (skipSpaceAnd(']')) {
            return elements;
        }
        do {
            elements.add(value(depth));
        } while (skipSpaceAnd(','));
        require(skipSpaceAnd(']'));
        return elements;
    }

    private Object literal(String literal, Object value) throws MalformedException {
        require(text.startsWith(literal, at));
        at += literal.length();
        return value;
    }

    private Object number() throws MalformedException {
        Matcher number = NUMBER.matcher(text).region(at, text.length());
        require(number.lookingAt());
        at = number.end();
        return new BigDecimal(number.group());
    }

    private String string() throws MalformedException {
        at++;
        int from = at;
        for (char c = peek(); c >= ' ' && c != '\\'; c = peek()) {
            at++;
            if (c == '"') {
                return text.substring(from, at - 1);
            }
        }
        StringBuilder unescaped = new StringBuilder();
        while (peek() != '"') {
            char c = text.charAt(at);
            require(c >= ' ');
            if (c == '\\') {
                unescaped.append(text, from, at);
                at++;
                unescaped.append(escaped());
                from = at;
            } else {
                at++;
            }
        }
        unescaped.append(text, from, at);
        at++;
        return wellFormed(unescaped);
    }

    private char escaped() throws MalformedException {
        char c = peek();
        at++;
        return switch (c) {
            case '"', '\\', '/' -> c;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'u' -> hexadecimal();
            default -> throw new MalformedException();
        };
    }

    private char hexadecimal() throws MalformedException {
        at += HEX_DIGITS;
        try {
            return (char) HexFormat.fromHexDigits(text, at - HEX_DIGITS, at);
        } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
            throw new MalformedException();
        }
    }

    private static String wellFormed(StringBuilder unescaped) throws MalformedException {
        for (int i = 0; i < unescaped.length(); i++) {
            if (Character.isSurrogate(unescaped.charAt(i))) {
                require(Character.isSupplementaryCodePoint(unescaped.codePointAt(i)));
                i++;
            }
        }
        return unescaped.toString();
    }

    private boolean skipSpaceAnd(char expected) throws MalformedException {
        skipSpace();
        if (peek() != expected) {
            return false;
        }
        at++;
        return true;
    }

    private void skipSpace() {
        while (at < text.length() && text.charAt(at) <= ' ' && " \t\n\r".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }

    private char peek() throws MalformedException {
        require(at < text.length());
        return text.charAt(at);
    }

    private static void require(boolean holds) throws MalformedException {
        if (!holds) {
            throw new MalformedException();
        }
    }
}
