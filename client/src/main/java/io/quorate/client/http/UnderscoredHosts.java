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
 * Reaches hosts with an underscore in their name, as Compose and Swarm generate them. Thread-safe.
 *
 * <p>The JDK's HTTP client refuses such a name, so it is given the IP address. This class remembers the name behind the
 * address, so that {@link LazyTls} has the certificate checked against the name, which {@link UnderscoredHostTrustManager} does.
 */
public final class UnderscoredHosts {
    private static final Pattern URL = Pattern.compile("^(\\w+://)(?=[A-Za-z0-9.-]*_)([\\w.-]+)(?=[:/]|$)");
    private static final int MAX_NAMES = 4_096;
    private static final int TLS_PORT = 443;

    /** By the address that it was last resolved to, least recently used first. */
    private final Map<InetSocketAddress, String> names = new LinkedHashMap<>();

    UnderscoredHosts() {}

    /** The URL with another host in place of one that has an underscore; any other URL as it is. */
    static URI withHost(String url, String host) {
        return URI.create(URL.matcher(url).replaceFirst("$1" + host));
    }

    /** The URL in a form that the JDK's client accepts. The JVM caches the lookup of the name. */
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

    /** The name that was resolved to this host and port; the host itself if there is none. */
    synchronized String nameOf(String host, int port) {
        return names.getOrDefault(InetSocketAddress.createUnresolved(host, port), host);
    }
}
