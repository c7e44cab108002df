package io.quorate.simulation.history;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads and writes JSON objects whose values are strings, integers or booleans (a subset of RFC 8259). */
final class FlatJson {
    private final String text;
    private int at;

    private FlatJson(String text) {
        this.text = text;
    }

    /** The members of an object. Reading a member removes it. */
    static final class Fields {
        private final Map<String, Object> remaining;

        private Fields(Map<String, Object> remaining) {
            this.remaining = remaining;
        }

        String string(String name) {
            return required(name, optionalString(name));
        }

        long number(String name) {
            return required(name, optionalNumber(name));
        }

        Optional<String> optionalString(String name) {
            return remove(name, String.class);
        }

        Optional<Long> optionalNumber(String name) {
            return remove(name, Long.class);
        }

        Optional<Boolean> optionalBoolean(String name) {
            return remove(name, Boolean.class);
        }

        void requireNoMore() {
            if (!remaining.isEmpty()) {
                throw new IllegalArgumentException("unexpected members: " + remaining.keySet());
            }
        }

        private <T> Optional<T> remove(String name, Class<T> type) {
            Object value = remaining.remove(name);
            if (value != null && !type.isInstance(value)) {
                throw new IllegalArgumentException("'%s' is not a %s".formatted(name, type.getSimpleName()));
            }
            return Optional.ofNullable(value).map(type::cast);
        }

        private static <T> T required(String name, Optional<T> value) {
            return value.orElseThrow(() -> new IllegalArgumentException("'" + name + "' is missing"));
        }
    }

    /** Formats the object on one line. Values must be strings, longs or booleans. */
    static String write(Map<String, Object> fields) {
        StringBuilder json = new StringBuilder("{");
        fields.forEach((name, value) -> {
            json.append(json.length() > 1 ? "," : "");
            quote(json, name);
            json.append(':');
            if (value instanceof String string) {
                quote(json, string);
            } else {
                json.append(value);
            }
        });
        return json.append('}').toString();
    }

    /** @throws IllegalArgumentException if the text is not exactly one such object */
    static Fields read(String text) {
        return new FlatJson(text).object();
    }

    private static void quote(StringBuilder json, String text) {
        json.append('"');
        for (int each = 0; each < text.length(); each++) {
            char c = text.charAt(each);
            if (c == '"' || c == '\\') {
                json.append('\\').append(c);
            } else if (c < ' ' || Character.isSurrogate(c)) {
                json.append("\\u%04x".formatted((int) c));
            } else {
                json.append(c);
            }
        }
        json.append('"');
    }

    private Fields object() {
        Map<String, Object> members = new TreeMap<>();
        expect('{');
        if (!accept('}')) {
            do {
                String name = string();
                expect(':');
                if (members.put(name, value()) != null) {
                    throw syntaxError("duplicate member '" + name + "'");
                }
            } while (accept(','));
            expect('}');
        }
        skipSpace();
        if (at < text.length()) {
            throw syntaxError("unexpected text after the object");
        }
        return new Fields(members);
    }

    private Object value() {
        skipSpace();
        if (at < text.length() && text.charAt(at) == '"') {
            return string();
        }
        int from = at;
        while (at < text.length() && (Character.isLetterOrDigit(text.charAt(at)) || text.charAt(at) == '-')) {
            at++;
        }
        String token = text.substring(from, at);
        if (token.equals("true") || token.equals("false")) {
            return Boolean.valueOf(token);
        }
        if (token.matches("-?(0|[1-9][0-9]{0,18})")) {
            try {
                return Long.valueOf(token);
            } catch (NumberFormatException tooLarge) {
                throw syntaxError(token + " is too large");
            }
        }
        throw syntaxError("expected a string, an integer, true or false");
    }

    private String string() {
        expect('"');
        StringBuilder string = new StringBuilder();
        while (at < text.length() && text.charAt(at) != '"') {
            char c = text.charAt(at++);
            if (c < ' ') {
                throw syntaxError("unescaped control character");
            }
            string.append(c == '\\' ? escaped() : c);
        }
        if (at == text.length()) {
            throw syntaxError("unterminated string");
        }
        at++;
        return string.toString();
    }

    private char escaped() {
        char c = at < text.length() ? text.charAt(at++) : ' ';
        return switch (c) {
            case '"', '\\', '/' -> c;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'u' -> unicode();
            default -> throw syntaxError("unknown escape sequence");
        };
    }

    private char unicode() {
        int end = at + 4;
        if (end > text.length() || !text.substring(at, end).matches("[0-9a-fA-F]{4}")) {
            throw syntaxError("expected four hexadecimal digits");
        }
        char c = (char) Integer.parseInt(text, at, end, 16);
        at = end;
        return c;
    }

    private void expect(char c) {
        if (!accept(c)) {
            throw syntaxError("expected '" + c + "'");
        }
    }

    private boolean accept(char c) {
        skipSpace();
        boolean present = at < text.length() && text.charAt(at) == c;
        at += present ? 1 : 0;
        return present;
    }

    private void skipSpace() {
        while (at < text.length() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) {
            at++;
        }
    }

    private IllegalArgumentException syntaxError(String what) {
        return new IllegalArgumentException("%s at character %d".formatted(what, at + 1));
    }
}
