package io.quorate.cli.command;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Value;
import io.quorate.api.ValueForm;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;

/** Formats keys and values, which are arbitrary bytes, for output. */
public final class KeyText {
    /** Values in a column are truncated to this many characters. */
    public static final int MAX_VALUE_CHARS = 60;

    private KeyText() {}

    private static String textOrBase64(Bytes bytes) {
        return bytes.asUtf8().orElseGet(() -> "base64:" + base64(bytes));
    }

    /** Returns the bytes as one line without control characters. */
    public static String onOneLine(Bytes bytes) {
        return printable(bytes, Integer.MAX_VALUE);
    }

    /** Like {@link #onOneLine}, but truncated to {@code maxChars}. */
    public static String printable(Bytes bytes, int maxChars) {
        return printable(textOrBase64(bytes), maxChars);
    }

    public static String printable(String text, int maxChars) {
        StringBuilder result = new StringBuilder();
        text.codePoints()
                .limit(maxChars)
                .forEach(codePoint -> result.appendCodePoint(Character.isISOControl(codePoint) ? '·' : codePoint));
        return result + (text.codePointCount(0, text.length()) > maxChars ? "…" : "");
    }

    /** Returns a JSON object with the key, to which more members can be added. */
    public static Map<String, Object> json(Bytes key) {
        Map<String, Object> json = new LinkedHashMap<>();
        putBytes(json, "key", key);
        return json;
    }

    /** Adds the value, and its content type if it is raw. */
    public static void putValue(Map<String, Object> json, Value value) {
        putBytes(json, "value", value.bytes());
        if (value.form() == ValueForm.RAW) {
            json.put("contentType", value.contentType());
        }
        CollectionSummary.of(value).ifPresent(summary -> json.put("collection", summary));
    }

    /** Adds the bytes as a string, or as {@code <name>Base64} if they are not UTF-8. */
    public static void putBytes(Map<String, Object> json, String name, Bytes bytes) {
        bytes.asUtf8().ifPresentOrElse(text -> json.put(name, text), () -> json.put(name + "Base64", base64(bytes)));
    }

    private static String base64(Bytes bytes) {
        return Base64.getEncoder().encodeToString(bytes.toArray());
    }
}
