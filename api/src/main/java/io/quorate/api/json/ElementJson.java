package io.quorate.api.json;

import io.quorate.api.Bytes;
import io.quorate.api.Element;
import io.quorate.api.Element.Kind;
import io.quorate.api.Limits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of an {@link Element}: an object with a member for each part. A part that is not plain text, or has more than 64 MiB, is in the member
 * {@code <name>Base64}, so no part more than doubles in size. A stream entry also has {@code fields}, an array of objects
 * like those of a hash.
 */
public final class ElementJson {

    private static final String BASE64 = "Base64";
    private static final String FIELDS = "fields";
    private static final Set<String> INTEGERS = Set.of(
            "entriesAdded",
            "entriesRead",
            "seenMillis",
            "activeMillis",
            "deliveredMillis",
            "deliveries",
            "expiresMillis",
            "length",
            "offset");
    private static final String ESCAPED = "\"\\\n\r\t";
    private static final Pattern INTEGER = Pattern.compile("-?(0|[1-9]\\d*)");
    private static final List<Kind> KINDS = List.of(Kind.values());
    private static final int SPARE_CHARS = 64;

    /** The bytes that are encoded at a time. A multiple of three needs no padding. */
    private static final int BASE64_BYTES = 3 << 14;

    private ElementJson() {}

    /** Returns the elements as a JSON array on one line. */
    public static String write(List<Element> elements) {
        StringBuilder json = new StringBuilder();
        write(elements, json);
        return json.toString();
    }

    /** Returns the element as a JSON object on one line. */
    public static String write(Element element) {
        StringBuilder json = new StringBuilder();
        write(element, json);
        return json.toString();
    }

    private static void write(List<Element> elements, StringBuilder json) {
        // With its final size, the builder does not copy a large element to grow.
        long bytes = json.length() + elements.stream().mapToLong(Element::bytes).sum() * 4 / 3 + SPARE_CHARS;
        json.ensureCapacity((int) Math.min(bytes, Integer.MAX_VALUE / 2));
        json.append('[');
        for (int index = 0; index < elements.size(); index++) {
            write(elements.get(index), index == 0 ? json : json.append(','));
        }
        json.append(']');
    }

    private static void write(Element element, StringBuilder json) {
        List<Bytes> parts = element.parts();
        List<String> names = element.kind().names();
        for (int index = 0; index < names.size(); index++) {
            member(names.get(index), parts.get(index), json.append(index == 0 ? '{' : ','));
        }
        if (element.kind() == Kind.ENTRY) {
            List<Element> fields = new ArrayList<>();
            for (int index = 1; index < parts.size(); index += 2) {
                fields.add(new Element(Kind.FIELD, parts.subList(index, index + 2)));
            }
            write(fields, json.append(",\"" + FIELDS + "\":"));
        }
        json.append('}');
    }

    private static void member(String name, Bytes part, StringBuilder json) {
        String text =
                part.length() <= Limits.MAX_LARGE_VALUE_BYTES ? part.asUtf8().orElse(null) : null;
        json.append('"').append(name);
        if (text != null && INTEGERS.contains(name) && INTEGER.matcher(text).matches()) {
            json.append("\":").append(text);
        } else if (text == null || !appendText(text, json)) {
            json.append(BASE64 + "\":\"");
            for (int from = 0; from < part.length(); from += BASE64_BYTES) {
                Bytes some = part.view(from, Math.min(part.length(), from + BASE64_BYTES));
                json.append(Base64.getEncoder().encodeToString(some.toArray()));
            }
            json.append('"');
        }
    }

    /** Appends the end of a name and a string. Appends nothing and returns false if the text is not plain. */
    private static boolean appendText(String text, StringBuilder json) {
        int start = json.length();
        json.append("\":\"");
        int copied = 0;
        for (int index = 0; index < text.length(); index++) {
            char next = text.charAt(index);
            if (next < ' ' || next == '"' || next == '\\') {
                int escape = ESCAPED.indexOf(next);
                if (escape < 0) {
                    json.setLength(start);
                    return false;
                }
                json.append(text, copied, index).append('\\').append("\"\\nrt".charAt(escape));
                copied = index + 1;
            }
        }
        json.append(text.substring(copied)).append('"');
        return true;
    }

    /**
     * Returns the elements of a parsed JSON array; empty if it is anything else.
     *
     * @param array made of {@link List}, {@link Map}, {@link String} and {@link Number}; Base64 may have been decoded to a {@code byte[]}
     */
    public static Optional<List<Element>> read(Object array) {
        try {
            return Optional.of(elements(array));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static List<Element> elements(@Nullable Object array) {
        if (!(array instanceof List<?> objects)) {
            throw new IllegalArgumentException();
        }
        return objects.stream().map(ElementJson::element).toList();
    }

    private static Element element(@Nullable Object parsed) {
        Map<?, ?> object = parsed instanceof Map<?, ?> members ? members : Map.of();
        for (Kind kind : KINDS) {
            if (object.size() == kind.names().size() + (kind == Kind.ENTRY ? 1 : 0) && hasAll(object, kind.names())) {
                List<Bytes> parts = new ArrayList<>();
                kind.names().forEach(name -> parts.add(part(object, name)));
                for (Element field : kind == Kind.ENTRY ? elements(object.get(FIELDS)) : List.<Element>of()) {
                    if (field.kind() != Kind.FIELD) {
                        throw new IllegalArgumentException();
                    }
                    parts.addAll(field.parts());
                }
                return new Element(kind, parts);
            }
        }
        throw new IllegalArgumentException();
    }

    private static boolean hasAll(Map<?, ?> object, List<String> names) {
        for (String name : names) {
            if (!object.containsKey(name) && !object.containsKey(name + BASE64)) {
                return false;
            }
        }
        return true;
    }

    private static Bytes part(Map<?, ?> object, String name) {
        Object part = object.get(name);
        if (part instanceof String text) {
            byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
            // A lone surrogate does not survive the encoding.
            if (text.equals(new String(encoded, StandardCharsets.UTF_8))) {
                return Bytes.wrap(encoded);
            }
        }
        if (part instanceof Number number && (INTEGERS.contains(name) || name.equals("score"))) {
            return Bytes.utf8(number.toString());
        }
        if (object.get(name + BASE64) instanceof byte[] decoded) {
            return Bytes.wrap(decoded);
        }
        if (object.get(name + BASE64) instanceof String encoded) {
            return Bytes.wrap(Base64.getDecoder().decode(encoded));
        }
        throw new IllegalArgumentException();
    }
}
