package io.quorate.api;

/**
 * The value stored under a key.
 *
 * @param bytes the content, possibly empty
 * @param contentType its media type, at most {@link Limits#MAX_CONTENT_TYPE_BYTES}; empty for the JSON form
 * @param form the form in which it was written
 */
public record Value(Bytes bytes, String contentType, ValueForm form) {
    /** The default media type of raw values. */
    public static final String OCTET_STREAM = "application/octet-stream";

    /**
     * The media type of a JSON document, on which Redis clients use the JSON commands. The cluster validates such a value,
     * and stores it without white space.
     */
    public static final String DOCUMENT = "application/vnd.quorate.document+json";

    /** Whether the media type is valid for a value: printable ASCII within the length limit. */
    public static boolean isStorableType(String contentType) {
        return contentType.length() <= Limits.MAX_CONTENT_TYPE_BYTES
                && contentType.chars().allMatch(character -> character >= ' ' && character <= '~');
    }

    /** Returns a value in JSON form. */
    public static Value json(String text) {
        return new Value(Bytes.utf8(text), "", ValueForm.JSON);
    }

    /** Returns a JSON document with this text. */
    public static Value document(String json) {
        return raw(Bytes.utf8(json), DOCUMENT);
    }

    /** Whether this is a JSON document. */
    public boolean isDocument() {
        return contentType.equals(DOCUMENT);
    }

    /** Returns a raw value with the given media type. */
    public static Value raw(Bytes bytes, String contentType) {
        return new Value(bytes, contentType, ValueForm.RAW);
    }
}
