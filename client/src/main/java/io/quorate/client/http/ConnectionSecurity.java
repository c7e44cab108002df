package io.quorate.client.http;

import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.Collection;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The TLS and authentication settings of a client.
 *
 * @param ca the trusted CAs; empty for the JVM's default
 * @param credentials sent with every request
 * @param forceTls whether to use TLS even for {@code http} addresses
 * @param hosts the resolved host names that contain an underscore
 */
public record ConnectionSecurity(
        Optional<SSLContext> ca, Optional<Credentials> credentials, boolean forceTls, UnderscoredHosts hosts) {
    /** Uses each address's own scheme, and sends no credentials. */
    public static final ConnectionSecurity DEFAULT =
            new ConnectionSecurity(Optional.empty(), Optional.empty(), false, new UnderscoredHosts());

    /**
     * Creates the settings. A custom CA forces TLS. So do credentials together with an {@code https} address, so that
     * they are never sent in plaintext, even to an address from the partition map.
     *
     * @param addresses the seed addresses
     */
    public static ConnectionSecurity of(
            Optional<SSLContext> ca, Optional<Credentials> credentials, Collection<Address> addresses) {
        boolean protectCredentials =
                credentials.isPresent() && addresses.stream().anyMatch(Address::isSecure);
        return new ConnectionSecurity(ca, credentials, ca.isPresent() || protectCredentials, new UnderscoredHosts());
    }

    /** Returns an HTTP client builder with these TLS settings. */
    public HttpClient.Builder client() {
        return LazyTls.client(ca, hosts)
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER);
    }

    /**
     * Prepares an address for {@link #request} by replacing a host name that contains an underscore with its IP
     * address.
     */
    public String resolve(String address) throws UnknownHostException {
        return hosts.resolve(address);
    }

    /** Starts a request. A node serves TLS and plaintext on the same port. */
    public HttpRequest.Builder request(String address, String target) {
        String url = forceTls ? address.replaceFirst("^(?i)http:", "https:") : address;
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + target));
        credentials.ifPresent(given -> request.header("Authorization", given.header()));
        return request;
    }
}
