package io.quorate.client.http;

import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.Collection;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Whom a client trusts, and with what.
 *
 * @param ca whose certificates it trusts; empty for those that the JVM trusts
 * @param credentials what it shows of itself to everybody whom it asks
 * @param forceTls whether it asks everybody by TLS, whatever their address begins with
 * @param hosts the host names that its requests have resolved for its clients
 */
public record ConnectionSecurity(
        Optional<SSLContext> ca, Optional<Credentials> credentials, boolean forceTls, UnderscoredHosts hosts) {
    /** Goes by the addresses, and shows nothing. */
    public static final ConnectionSecurity DEFAULT =
            new ConnectionSecurity(Optional.empty(), Optional.empty(), false, new UnderscoredHosts());

    /**
     * As somebody asks for it. Credentials that are given with an {@code https} address never travel in plain, not even to
     * an address that the cluster names.
     *
     * @param ca if given, everybody is asked by TLS
     * @param addresses whom the client is to ask first
     */
    public static ConnectionSecurity of(
            Optional<SSLContext> ca, Optional<Credentials> credentials, Collection<Address> addresses) {
        boolean protectCredentials =
                credentials.isPresent() && addresses.stream().anyMatch(Address::isSecure);
        return new ConnectionSecurity(ca, credentials, ca.isPresent() || protectCredentials, new UnderscoredHosts());
    }

    /** A client that trusts so. */
    public HttpClient.Builder client() {
        return LazyTls.client(ca, hosts)
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER);
    }

    /** An address in the form that {@link #request} needs: with the IP address in place of a name with an underscore. */
    public String resolve(String address) throws UnknownHostException {
        return hosts.resolve(address);
    }

    /** A request to a process, which has TLS on the same port. */
    public HttpRequest.Builder request(String address, String target) {
        String url = forceTls ? address.replaceFirst("^(?i)http:", "https:") : address;
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + target));
        credentials.ifPresent(shown -> request.header("Authorization", shown.header()));
        return request;
    }
}
