package io.quorate.client.json;

import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A parsed JSON value. The accessors return empty if a member is missing or has another type.
 *
 * @param value a {@link Map} by member name, a {@link List}, a {@link String}, a {@link BigDecimal}, a {@link Boolean} or that of {@link #NULL}
 */
public record Json(Object value) {
    public static final Json NULL = new Json(Optional.empty());

    public Optional<Json> member(String name) {
        return value instanceof Map<?, ?> object
                ? Optional.ofNullable(object.get(name)).map(Json::new)
                : Optional.empty();
    }

    private <T> Optional<T> member(String name, Class<T> type) {
        return member(name).map(Json::value).filter(type::isInstance).map(type::cast);
    }

    public Optional<String> text(String name) {
        return member(name, String.class);
    }

    public Optional<Boolean> bool(String name) {
        return member(name, Boolean.class);
    }

    /** Returns the member if it is a 64-bit integer. */
    public OptionalLong number(String name) {
        return member(name).orElse(NULL).asLong();
    }

    public OptionalLong asLong() {
        try {
            return value instanceof BigDecimal number ? OptionalLong.of(number.longValueExact()) : OptionalLong.empty();
        } catch (ArithmeticException notAnInteger) {
            return OptionalLong.empty();
        }
    }

    public List<Json> elements(String name) {
        return member(name).orElse(NULL).value() instanceof List<?> array
                ? array.stream().map(Json::new).toList()
                : List.of();
    }

    public Map<String, Json> members(String name) {
        Map<String, Json> members = new LinkedHashMap<>();
        if (member(name).orElse(NULL).value() instanceof Map<?, ?> object) {
            object.forEach((key, member) -> members.put(key.toString(), new Json(member)));
        }
        return members;
    }

    /** Returns the text as a JSON string literal. */
    public static String quoted(String text) {
        StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                quoted.append('\\').append(c);
            } else if (c < ' ') {
                quoted.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                quoted.append(c);
            }
        }
        return quoted.append('"').toString();
    }
}
