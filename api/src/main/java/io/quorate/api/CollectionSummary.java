package io.quorate.api;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The type and length of a Redis collection. Listings and watches return it as the value of the collection's key, for
 * example {@code {"type":"hash","length":3}}.
 *
 * @param type {@code hash}, {@code list}, {@code set}, {@code zset} or {@code stream}; {@code string} for a value that is
 *     stored in chunks, as every one of more than {@link Limits#MAX_VALUE_BYTES} is; {@link #DOCUMENT} if that value is a
 *     JSON document
 * @param length the number of elements, or the bytes of a string or document
 */
public record CollectionSummary(String type, long length) {
    /** The content type of a summary. A cluster rejects writes with this content type. */
    public static final String CONTENT_TYPE = "application/vnd.quorate.collection+json";

    /** The type of a JSON document that is stored in chunks. */
    public static final String DOCUMENT = "document";

    private static final Pattern TEXT = Pattern.compile("\\{\"type\":\"([a-z]+)\",\"length\":(\\d{1,18})}");

    /** Returns the summary that the value represents; empty for any other value. */
    public static Optional<CollectionSummary> of(Value value) {
        if (!value.contentType().equals(CONTENT_TYPE)) {
            return Optional.empty();
        }
        return value.bytes()
                .asUtf8()
                .map(TEXT::matcher)
                .filter(Matcher::matches)
                .map(match -> new CollectionSummary(match.group(1), Long.parseLong(match.group(2))));
    }

    /** Whether the key holds a string or a document in chunks, and not a collection. */
    public boolean isChunked() {
        return type.equals("string") || type.equals(DOCUMENT);
    }

    /** Returns the value that represents this summary. */
    public Value toValue() {
        return Value.raw(Bytes.utf8("{\"type\":\"" + type + "\",\"length\":" + length + "}"), CONTENT_TYPE);
    }
}
