package io.quorate.client.http;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Supports host names with an underscore, which Docker Compose and Swarm generate. Thread-safe.
 *
 * <p>The JDK's HTTP client rejects such names, so it is given the IP address instead. This class records the original
 * name, so that {@link LazyTls} and {@link UnderscoredHostVerifier} can verify the certificate against it.
 */
public final class UnderscoredHosts {
    private static final Pattern URL = Pattern.compile("^(\\w+://)(?=[A-Za-z0-9.-]*_)([\\w.-]+)(?=[:/]|$)");
    private static final int MAX_NAMES = 4_096;
    private static final int TLS_PORT = 443;

    /** Host names by resolved address, least recently used first. */
    private final Map<InetSocketAddress, String> names = new LinkedHashMap<>();

    UnderscoredHosts() {}

    /** Replaces the host of the URL if it contains an underscore. */
    static URI withHost(String url, String host) {
        return URI.create(URL.matcher(url).replaceFirst("$1" + host));
    }

    /** Returns the URL in a form that the JDK's client accepts. The JVM caches the DNS lookup. */
    String resolve(String url) throws UnknownHostException {
        Matcher underscored = URL.matcher(url);
        if (!underscored.find()) {
            return url;
        }
        String name = underscored.group(2);
        InetAddress address = InetAddress.getByName(name);
        String literal = address.getHostAddress();
        URI resolved = withHost(url, address instanceof Inet6Address ? "[" + literal + "]" : literal);
        remember(
                InetSocketAddress.createUnresolved(literal, resolved.getPort() < 0 ? TLS_PORT : resolved.getPort()),
                name);
        return resolved.toString();
    }

    private synchronized void remember(InetSocketAddress address, String name) {
        names.remove(address);
        names.put(address, name);
        if (names.size() > MAX_NAMES) {
            names.remove(names.keySet().iterator().next());
        }
    }

    /** Returns the name that resolved to this host and port, or the host itself if there is none. */
    synchronized String nameOf(String host, int port) {
        return names.getOrDefault(InetSocketAddress.createUnresolved(host, port), host);
    }
}
