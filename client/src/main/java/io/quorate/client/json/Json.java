package io.quorate.client.json;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** A JSON value as {@link JsonReader} reads it. */
public sealed interface Json {
    /** Whole numbers that fit into 64 bits whatever their digits are. */
    Pattern INTEGER = Pattern.compile("-?\\d{1,18}");

    /** An object, in which each name occurs once. */
    record Members(Map<String, Json> members) implements Json {}

    /** An array. */
    record Elements(List<Json> elements) implements Json {}

    /** A string. */
    record Text(String text) implements Json {}

    /** A number as it was written. */
    record Numeral(String digits) implements Json {}

    /** A truth value. */
    record Bool(boolean value) implements Json {}

    /** The value {@code null}. */
    record Null() implements Json {}

    /** The member of that name, if this is an object that has one. */
    default Optional<Json> member(String name) {
        return this instanceof Members object
                ? Optional.ofNullable(object.members().get(name))
                : Optional.empty();
    }

    /** The text of the member, if there is one that is a string. */
    default Optional<String> text(String name) {
        return member(name)
                .flatMap(value -> value instanceof Text string ? Optional.of(string.text()) : Optional.empty());
    }

    /** The whole number of 64 bits that the member is, if it is one. */
    default OptionalLong number(String name) {
        if (member(name).orElse(null) instanceof Numeral number
                && INTEGER.matcher(number.digits()).matches()) {
            return OptionalLong.of(Long.parseLong(number.digits()));
        }
        return OptionalLong.empty();
    }

    /** The truth value that the member is, if it is one. */
    default Optional<Boolean> bool(String name) {
        return member(name)
                .flatMap(value -> value instanceof Bool truth ? Optional.of(truth.value()) : Optional.empty());
    }

    /** The elements of the member, none when it is no array. */
    default List<Json> elements(String name) {
        return member(name).orElse(null) instanceof Elements array ? array.elements() : List.of();
    }

    /** The members of the member, none when it is no object. */
    default Map<String, Json> members(String name) {
        return member(name).orElse(null) instanceof Members object ? object.members() : Map.of();
    }

    /** The text in quotes, with what has to be escaped escaped. */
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
