package io.quorate.http.message;

import io.quorate.api.Value;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Parses the Content-Type and Accept headers. */
public final class MediaTypes {
    public static final String JSON = "application/json";
    public static final String OCTET_STREAM = "application/octet-stream";
    public static final String MERGE_PATCH = "application/merge-patch+json";
    private static final String FORM = "application/x-www-form-urlencoded";

    private MediaTypes() {}

    /** Whether the type is JSON, ignoring its parameters. */
    public static boolean isJson(@Nullable String contentType) {
        return contentType != null
                && (contentType.equals(JSON) || essence(contentType).equals(JSON));
    }

    public static boolean isMergePatch(@Nullable String contentType) {
        return contentType != null && essence(contentType).equals(MERGE_PATCH);
    }

    /** Whether the type specifies a charset that is incompatible with UTF-8. */
    public static boolean hasUnsupportedCharset(String contentType) {
        String lower = contentType.toLowerCase(Locale.ROOT).replace("\"", "").replace(" ", "");
        int at = lower.indexOf(";charset=");
        return at >= 0
                && !lower.startsWith(";charset=utf-8", at)
                && !lower.startsWith(";charset=utf8", at)
                && !lower.startsWith(";charset=us-ascii", at);
    }

    /** Returns the type to store with a raw value. The form type that curl sends by default counts as unspecified. */
    public static String stored(@Nullable String contentType) {
        return contentType == null
                        || contentType.isBlank()
                        || essence(contentType).equals(FORM)
                ? OCTET_STREAM
                : essence(contentType).equals(Value.DOCUMENT) ? Value.DOCUMENT : contentType.strip();
    }

    /** The representation of a value that a client prefers. */
    public enum Preference {
        /** The form in which the value was stored. */
        STORED,
        /** A JSON object with the value as a member. */
        JSON,
        /** The raw bytes. */
        BYTES
    }

    /** Returns JSON or raw bytes, whichever has the higher quality value in the Accept header. */
    public static Preference preference(@Nullable String accept) {
        if (accept == null || accept.equals("*/*")) {
            return Preference.STORED;
        }
        double json = 0;
        double bytes = 0;
        for (String range : accept.split(",", -1)) {
            switch (essence(range)) {
                case JSON -> json = Math.max(json, weight(range));
                case OCTET_STREAM -> bytes = Math.max(bytes, weight(range));
                default -> {}
            }
        }
        if (json == 0 && bytes == 0) {
            return Preference.STORED;
        }
        return json >= bytes ? Preference.JSON : Preference.BYTES;
    }

    private static double weight(String range) {
        String lower = range.toLowerCase(Locale.ROOT).replace(" ", "");
        int at = lower.indexOf(";q=");
        if (at < 0) {
            return 1;
        }
        String q = lower.substring(at + 3).split(";", 2)[0];
        return q.matches("[01](\\.\\d{0,3})?") ? Double.parseDouble(q) : 1;
    }

    private static String essence(String type) {
        int semicolon = type.indexOf(';');
        return (semicolon < 0 ? type : type.substring(0, semicolon)).strip().toLowerCase(Locale.ROOT);
    }
}
