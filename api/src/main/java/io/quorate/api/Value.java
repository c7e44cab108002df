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

    /** Whether the media type is valid for a value: printable ASCII within the length limit. */
    public static boolean isStorableType(String contentType) {
        return contentType.length() <= Limits.MAX_CONTENT_TYPE_BYTES
                && contentType.chars().allMatch(character -> character >= ' ' && character <= '~');
    }

    /** Returns a value in JSON form. */
    public static Value json(String text) {
        return new Value(Bytes.utf8(text), "", ValueForm.JSON);
    }

    /** Returns a raw value with the given media type. */
    public static Value raw(Bytes bytes, String contentType) {
        return new Value(bytes, contentType, ValueForm.RAW);
    }
}
