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
import java.util.StringJoiner;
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
    private static final List<Kind> KINDS = List.of(Kind.values());

    private ElementJson() {}

    /** Returns the elements as a JSON array on one line. */
    public static String write(List<Element> elements) {
        StringJoiner array = new StringJoiner(",", "[", "]");
        elements.forEach(element -> array.add(write(element)));
        return array.toString();
    }

    /** Returns the element as a JSON object on one line. */
    public static String write(Element element) {
        StringJoiner object = new StringJoiner(",", "{", "}");
        List<Bytes> parts = element.parts();
        element.kind().names().forEach(name -> object.add(member(name, element.part(name))));
        if (element.kind() == Kind.ENTRY) {
            List<Element> fields = new ArrayList<>();
            for (int index = 1; index < parts.size(); index += 2) {
                fields.add(new Element(Kind.FIELD, parts.subList(index, index + 2)));
            }
            object.add("\"" + FIELDS + "\":" + write(fields));
        }
        return object.toString();
    }

    private static String member(String name, Bytes part) {
        Optional<String> text = Optional.of(part)
                .filter(all -> all.length() <= Limits.MAX_LARGE_VALUE_BYTES)
                .flatMap(Bytes::asUtf8)
                .filter(all -> all.chars().allMatch(c -> c >= ' ' || ESCAPED.indexOf(c) >= 0));
        if (text.isEmpty()) {
            return "\"" + name + BASE64 + "\":\"" + Base64.getEncoder().encodeToString(part.toArray()) + "\"";
        }
        if (INTEGERS.contains(name) && text.get().matches("-?(0|[1-9]\\d*)")) {
            return "\"" + name + "\":" + text.get();
        }
        StringBuilder member = new StringBuilder("\"" + name + "\":\"");
        for (int index = 0; index < text.get().length(); index++) {
            char next = text.get().charAt(index);
            int escape = ESCAPED.indexOf(next);
            if (escape < 0) {
                member.append(next);
            } else {
                member.append('\\').append("\"\\nrt".charAt(escape));
            }
        }
        return member.append('"').toString();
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
            if (object.size() == kind.names().size() + (kind == Kind.ENTRY ? 1 : 0)
                    && kind.names().stream()
                            .allMatch(name -> object.containsKey(name) || object.containsKey(name + BASE64))) {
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

    private static Bytes part(Map<?, ?> object, String name) {
        Object part = object.get(name);
        if (part instanceof String text && StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            return Bytes.utf8(text);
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
