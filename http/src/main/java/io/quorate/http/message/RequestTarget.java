package io.quorate.http.message;

import java.util.Locale;

/**
 * The components of a request target, still percent-encoded.
 *
 * @param path includes the leading slash
 * @param query follows the first question mark; may be empty
 * @param authority empty unless the target is in absolute form
 */
public record RequestTarget(String path, String query, String authority) {
    /** Parses a target. The path is empty if the target is neither a path nor an HTTP URL. */
    public static RequestTarget of(String raw) {
        if (raw.startsWith("/")) {
            return split(raw, "");
        }
        String lower = raw.regionMatches(true, 0, "http", 0, 4) ? raw.toLowerCase(Locale.ROOT) : raw;
        int scheme = lower.startsWith("http://") ? 7 : lower.startsWith("https://") ? 8 : -1;
        if (scheme < 0) {
            return new RequestTarget("", "", "");
        }
        int end = scheme;
        while (end < raw.length() && "/?".indexOf(raw.charAt(end)) < 0) {
            end++;
        }
        String rest = raw.substring(end);
        return split(rest.startsWith("/") ? rest : "/" + rest, raw.substring(scheme, end));
    }

    private static RequestTarget split(String raw, String authority) {
        int mark = raw.indexOf('?');
        return mark < 0
                ? new RequestTarget(raw, "", authority)
                : new RequestTarget(raw.substring(0, mark), raw.substring(mark + 1), authority);
    }
}
