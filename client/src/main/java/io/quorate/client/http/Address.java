package io.quorate.client.http;

import java.net.URI;
import java.util.Optional;

/** The address of a node: scheme, host and port, without a path. */
public record Address(URI uri) {
    private static final int MAX_CHARS = 1_024;
    private static final int MAX_PORT = 65_535;

    /** Parses an http or https address; empty if the text has any other form. */
    public static Optional<Address> parse(String text) {
        if (text.length() > MAX_CHARS) {
            return Optional.empty();
        }
        try {
            String url = text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
            return isUsable(UnderscoredHosts.withHost(url, "placeholder"))
                    ? Optional.of(new Address(URI.create(url)))
                    : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static boolean isUsable(URI uri) {
        boolean http = "http".equalsIgnoreCase(uri.getScheme()) || "https".equalsIgnoreCase(uri.getScheme());
        return http
                && uri.getHost() != null
                && uri.getPort() <= MAX_PORT
                && uri.getRawPath().isEmpty()
                && uri.getRawQuery() == null
                && uri.getRawFragment() == null
                && uri.getRawUserInfo() == null;
    }

    boolean isSecure() {
        return "https".equalsIgnoreCase(uri.getScheme());
    }

    @Override
    public String toString() {
        return uri.toString();
    }
}
