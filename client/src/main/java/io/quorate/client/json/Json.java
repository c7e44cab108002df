package io.quorate.client.json;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** A parsed JSON value. The accessors return empty if a member is missing or has another type. */
public sealed interface Json {
    /** An object with unique member names. */
    record ObjectValue(Map<String, Json> members) implements Json {}

    /** An array. */
    record ArrayValue(List<Json> elements) implements Json {}

    /** A string. */
    record StringValue(String text) implements Json {}

    /** A number in its original notation. */
    record NumberValue(String digits) implements Json {}

    record Bool(boolean value) implements Json {}

    record Null() implements Json {}

    default Optional<Json> member(String name) {
        return this instanceof ObjectValue object
                ? Optional.ofNullable(object.members().get(name))
                : Optional.empty();
    }

    default Optional<String> text(String name) {
        return member(name)
                .flatMap(value -> value instanceof StringValue string ? Optional.of(string.text()) : Optional.empty());
    }

    /** Returns the member if it is a 64-bit integer. */
    default OptionalLong number(String name) {
        return member(name).map(Json::asLong).orElseGet(OptionalLong::empty);
    }

    default OptionalLong asLong() {
        try {
            return this instanceof NumberValue number
                    ? OptionalLong.of(Long.parseLong(number.digits()))
                    : OptionalLong.empty();
        } catch (NumberFormatException notAnInteger) {
            return OptionalLong.empty();
        }
    }

    default Optional<Boolean> bool(String name) {
        return member(name).flatMap(value -> value instanceof Bool bool ? Optional.of(bool.value()) : Optional.empty());
    }

    default List<Json> elements(String name) {
        return member(name).orElse(null) instanceof ArrayValue array ? array.elements() : List.of();
    }

    default Map<String, Json> members(String name) {
        return member(name).orElse(null) instanceof ObjectValue object ? object.members() : Map.of();
    }

    /** Converts objects to maps, arrays to lists, and strings and numbers to strings. Other values stay as they are. */
    default Object plain() {
        if (this instanceof ObjectValue object) {
            Map<String, Object> members = new HashMap<>();
            object.members().forEach((name, value) -> members.put(name, value.plain()));
            return members;
        }
        if (this instanceof ArrayValue array) {
            return array.elements().stream().map(Json::plain).toList();
        }
        return this instanceof StringValue string
                ? string.text()
                : this instanceof NumberValue number ? number.digits() : this;
    }

    /** Returns the text as a JSON string literal. */
    static String quoted(String text) {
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
