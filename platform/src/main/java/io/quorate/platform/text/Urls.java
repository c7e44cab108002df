package io.quorate.platform.text;

import io.quorate.api.Bytes;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Percent-encodes the components of URLs, and parses URLs whose host name may contain underscores, as the names that
 * Compose and Swarm generate do. {@link URI} finds neither host nor port in those.
 */
public final class Urls {
    private static final Pattern UNDERSCORED = Pattern.compile("^(\\w+://)(?=[A-Za-z0-9.-]*_)([\\w.-]+)(?=[:/]|$)");

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private Urls() {}

    /**
     * All components of a URL, except that a host name with an underscore is replaced by a placeholder.
     *
     * @throws IllegalArgumentException if the URL is malformed
     */
    public static URI components(String url) {
        return URI.create(UNDERSCORED.matcher(url).replaceFirst("$1placeholder"));
    }

    /** The host of a URL that is known to have one; an IPv6 address keeps its brackets. */
    public static String host(String url) {
        Matcher underscored = UNDERSCORED.matcher(url);
        return underscored.find() ? underscored.group(2) : URI.create(url).getHost();
    }

    /** Returns a bound host for use in a URL: an IPv6 address in brackets, and loopback for a wildcard address. */
    public static String reachable(String host) {
        return switch (host) {
            case "0.0.0.0" -> "127.0.0.1";
            case "::", "[::]" -> "[::1]";
            default -> host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
        };
    }

    /** Encodes every byte except letters, digits and {@code -._~} (RFC 3986). The JSON store's format depends on this. */
    public static String encode(Bytes bytes) {
        StringBuilder encoded = new StringBuilder(bytes.length() + 16);
        for (int i = 0; i < bytes.length(); i++) {
            byte each = bytes.at(i);
            if (each >= 0 && (Character.isLetterOrDigit(each) || "-._~".indexOf(each) >= 0)) {
                encoded.append((char) each);
            } else {
                HEX.toHexDigits(encoded.append('%'), each);
            }
        }
        return encoded.toString();
    }

    public static String encode(String text) {
        return encode(Bytes.wrap(text.getBytes(StandardCharsets.UTF_8)));
    }
}
