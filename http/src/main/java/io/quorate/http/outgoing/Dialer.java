package io.quorate.http.outgoing;

import io.quorate.platform.fault.InjectedFaults;
import io.quorate.platform.net.HostResolver;
import io.quorate.platform.net.HttpAddress;
import io.quorate.platform.net.LocalSockets;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ClientSSLOptions;
import java.util.Optional;
import java.util.function.Function;

/** The policy for connecting to another node: TLS, plaintext, or TLS with a plaintext fallback. */
@FunctionalInterface
public interface Dialer {
    /** For a node without certificates. */
    Dialer PLAINTEXT = (_, attempt) -> attempt.apply(Optional.empty());

    /**
     * @param address the node's {@link HttpAddress}; https forbids the plaintext fallback
     * @param attempt connects with the given TLS options, or in plaintext if they are empty
     */
    Future<HttpClientRequest> dial(
            String address, Function<Optional<ClientSSLOptions>, Future<HttpClientRequest>> attempt);

    /** The TLS server name to send in place of the host, if the other node chooses its certificate by it. */
    default Optional<String> serverName() {
        return Optional.empty();
    }

    /**
     * Starts a request on a pooled or new connection to the host's current IP address.
     *
     * @param timeoutMillis limits the wait for a name lookup
     */
    default Future<HttpClientRequest> request(
            Context context, HttpClient client, String address, RequestOptions options, long timeoutMillis) {
        if (InjectedFaults.isPartitioned()) {
            return Future.failedFuture("network partitioned");
        }
        String host = options.getHost();
        options.setHost(bracketed(host));
        serverName().ifPresent(name -> options.setHost(name).putHeader("Host", address.replaceFirst("^\\w+://", "")));
        return HostResolver.SYSTEM.connect(context, host, options.getPort(), timeoutMillis, ip -> {
            options.setServer(LocalSockets.PROCESS.address(bracketed(ip), options.getPort()));
            return dial(
                    address,
                    tls -> client.request(options.setSsl(tls.isPresent()).setSslOptions(tls.orElse(null))));
        });
    }

    /** Vert.x rejects an IPv6 address without brackets. */
    private static String bracketed(String host) {
        return host.contains(":") ? "[" + host + "]" : host;
    }
}
