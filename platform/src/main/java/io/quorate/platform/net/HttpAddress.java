package io.quorate.platform.net;

import io.quorate.platform.text.Urls;
import java.net.URI;
import java.util.Optional;

/**
 * A node's HTTP address.
 *
 * @param host a name or an IP address, without brackets
 * @param port 1 to 65,535
 */
public record HttpAddress(String host, int port) {
    private static final int DEFAULT_PORT = 80;
    private static final int DEFAULT_TLS_PORT = 443;
    private static final int MAX_PORT = 65_535;

    /** Parses {@code http[s]://host:port}; empty if the text is malformed. */
    public static Optional<HttpAddress> parse(String text) {
        try {
            URI uri = Urls.components(text);
            String path = uri.getRawPath();
            boolean tls = isTls(text);
            boolean bare = (tls || "http".equalsIgnoreCase(uri.getScheme()))
                    && uri.getHost() != null
                    && uri.getRawUserInfo() == null
                    && uri.getRawQuery() == null
                    && uri.getRawFragment() == null
                    && (path.isEmpty() || path.equals("/"));
            int port = uri.getPort() < 0 ? (tls ? DEFAULT_TLS_PORT : DEFAULT_PORT) : uri.getPort();
            return bare && port >= 1 && port <= MAX_PORT
                    ? Optional.of(new HttpAddress(withoutBrackets(Urls.host(text)), port))
                    : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Whether the address requires TLS. */
    public static boolean isTls(String address) {
        return address.regionMatches(true, 0, "https:", 0, "https:".length());
    }

    private static String withoutBrackets(String host) {
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }
}
