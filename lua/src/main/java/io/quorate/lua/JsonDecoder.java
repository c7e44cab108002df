package io.quorate.lua;

import static io.quorate.lua.Values.NIL;

import io.quorate.lua.Builtin.Call;
import java.util.HexFormat;
import java.util.List;

/** {@code cjson.decode}. Like Lua CJSON, it also accepts hexadecimal numbers, infinity and NaN. */
final class JsonDecoder {

    /** The names appear in error messages. */
    private enum Token {
        T_OBJ_BEGIN,
        T_OBJ_END,
        T_ARR_BEGIN,
        T_ARR_END,
        T_COLON,
        T_COMMA,
        T_STRING,
        T_NUMBER,
        T_BOOLEAN,
        T_NULL,
        T_END,
        T_ERROR
    }

    private final Call call;
    private final JsonSettings settings;
    private final Meter meter;
    private final String json;
    private int next;
    private int depth;
    private Token token = Token.T_END;
    private int tokenStart;

    /** The value of a literal, or the description of an invalid token. */
    private Object value = NIL;

    private JsonDecoder(Call call, JsonSettings settings) {
        this.settings = settings;
        this.call = call;
        this.meter = call.meter;
        this.json = call.string(1);
    }

    static Object decode(Call call, JsonSettings settings) {
        call.check(call.count() == 1, 1, "expected 1 argument");
        JsonDecoder decoder = new JsonDecoder(call, settings);
        if (decoder.json.length() >= 2 && (decoder.at(0) == 0 || decoder.at(1) == 0)) {
            throw call.error("JSON parser does not support UTF-16 or UTF-32");
        }
        call.meter.scan(decoder.json.length());
        decoder.advance();
        Object result = decoder.read();
        decoder.expect(Token.T_END, "the end");
        return result;
    }

    /** Reads the value that starts with the current token, and advances beyond it. */
    private Object read() {
        Object result = switch (token) {
            case T_STRING, T_NUMBER, T_BOOLEAN, T_NULL -> value;
            case T_OBJ_BEGIN, T_ARR_BEGIN -> readTable(token == Token.T_OBJ_BEGIN);
            default -> throw unexpected("value");
        };
        advance();
        return result;
    }

    private Table readTable(boolean isObject) {
        if (++depth > JsonEncoder.MAX_DEPTH) {
            throw meter.refuse("the script decoded more than " + JsonEncoder.MAX_DEPTH + " nested tables", depth);
        }
        if (depth > settings.decodeDepth) {
            throw error("Found too many nested data structures (" + depth + ")", next);
        }
        Token end = isObject ? Token.T_OBJ_END : Token.T_ARR_END;
        Table table = new Table(meter);
        advance();
        for (int index = 1; token != end; index++) {
            if (index > 1) {
                expect(Token.T_COMMA, isObject ? "comma or object end" : "comma or array end");
            }
            if (isObject) {
                Object key = value;
                expect(Token.T_STRING, "object key string");
                expect(Token.T_COLON, "colon");
                table.put(key, read());
            } else {
                table.putItem(index, read());
            }
        }
        depth--;
        return table;
    }

    private void expect(Token expected, String description) {
        if (token != expected) {
            throw unexpected(description);
        }
        advance();
    }

    private LuaError unexpected(String expected) {
        return error("Expected " + expected + " but found " + (token == Token.T_ERROR ? value : token), tokenStart + 1);
    }

    private LuaError error(String message, int position) {
        meter.unwind(depth);
        return call.error(message + " at character " + position);
    }

    private char at(int index) {
        return index < json.length() ? json.charAt(index) : 0;
    }

    private void advance() {
        meter.charge(1);
        while (at(next) == ' ' || at(next) == '\n' || at(next) == '\t' || at(next) == '\r') {
            next++;
        }
        tokenStart = next++;
        token = switch (at(tokenStart)) {
            case '{' -> Token.T_OBJ_BEGIN;
            case '}' -> Token.T_OBJ_END;
            case '[' -> Token.T_ARR_BEGIN;
            case ']' -> Token.T_ARR_END;
            case ':' -> Token.T_COLON;
            case ',' -> Token.T_COMMA;
            case 0 -> Token.T_END;
            case '"' -> string();
            case 't' -> keyword("true", Token.T_BOOLEAN, true);
            case 'f' -> keyword("false", Token.T_BOOLEAN, false);
            default -> json.startsWith("nu", tokenStart) ? keyword("null", Token.T_NULL, Values.NULL) : number();
        };
    }

    private Token invalid(String description, int position) {
        value = description;
        tokenStart = position;
        return Token.T_ERROR;
    }

    private Token keyword(String text, Token kind, Object literalValue) {
        if (!json.startsWith(text, tokenStart)) {
            return invalid("invalid token", tokenStart);
        }
        next = tokenStart + text.length();
        value = literalValue;
        return kind;
    }

    private Token number() {
        int start = at(tokenStart) == '-' || at(tokenStart) == '+' ? tokenStart + 1 : tokenStart;
        next = start > tokenStart || Numbers.isDigit(at(start)) ? Numbers.decimalEnd(json, start) : start;
        if (next == start) {
            for (String word : List.of("inf", "infinity", "nan")) {
                next = json.regionMatches(true, start, word, 0, word.length()) ? start + word.length() : next;
            }
        } else if (json.regionMatches(true, start, "0x", 0, 2) && HexFormat.isHexDigit(at(start + 2))) {
            next = start + 2;
            while (HexFormat.isHexDigit(at(next))) {
                next++;
            }
        }
        if (next == start) {
            return invalid(start > tokenStart ? "invalid number" : "invalid token", tokenStart);
        }
        if (settings.decodesInvalidNumbers == 0
                && !json.substring(tokenStart, next).matches("-?(0|[1-9]\\d*)([.eE].*)?")) {
            return invalid(
                    at(tokenStart) == '-' || Numbers.isDigit(at(tokenStart)) ? "invalid number" : "invalid token",
                    tokenStart);
        }
        value = Numbers.parse(json.substring(tokenStart, next), meter);
        return Token.T_NUMBER;
    }

    private Token string() {
        Buffer text = null;
        int from = next;
        while (at(next) != '"') {
            if (at(next) == 0) {
                return invalid("unexpected end of string", next);
            }
            if (at(next) != '\\') {
                next++;
                continue;
            }
            text = (text == null ? new Buffer(meter) : text).add(json, from, next);
            int escape = JsonEncoder.ESCAPES.indexOf(at(next + 1));
            if (escape >= 0) {
                text.addByte(JsonEncoder.ESCAPED.charAt(escape));
                next += 2;
            } else if (at(next + 1) != 'u') {
                return invalid("invalid escape code", next);
            } else if (!addCodePoint(text)) {
                return invalid("invalid unicode escape code", next);
            }
            from = next;
        }
        value = text == null
                ? meter.substring(json, from, next)
                : text.add(json, from, next).build();
        next++;
        return Token.T_STRING;
    }

    /** Decodes a Unicode escape sequence, or two for a surrogate pair; returns whether they are valid. */
    private boolean addCodePoint(Buffer text) {
        meter.charge(8);
        int first = codeUnit(next);
        if (first < 0 || Character.isLowSurrogate((char) first)) {
            return false;
        }
        int codePoint = first;
        if (Character.isHighSurrogate((char) first)) {
            int second = codeUnit(next + 6);
            if (!Character.isLowSurrogate((char) second)) {
                return false;
            }
            codePoint = Character.toCodePoint((char) first, (char) second);
        }
        text.add(Values.fromUnicode(Character.toString(codePoint)));
        next += 6 * Character.charCount(codePoint);
        return true;
    }

    /** Returns the value of the Unicode escape sequence at an index, or -1. */
    private int codeUnit(int index) {
        boolean isValid = at(index) == '\\' && at(index + 1) == 'u';
        for (int digit = 2; digit < 6; digit++) {
            isValid &= HexFormat.isHexDigit(at(index + digit));
        }
        return isValid ? HexFormat.fromHexDigits(json, index + 2, index + 6) : -1;
    }
}
