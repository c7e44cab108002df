package io.quorate.server.http.outgoing;

import io.quorate.server.fault.InjectedFaults;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ClientSSLOptions;
import java.util.Optional;
import java.util.function.Function;

/** How a connection to another process is opened: by TLS, in plain, or in plain after TLS was tried. */
@FunctionalInterface
public interface Dialer {
    /** For a process without certificates. */
    Dialer PLAINTEXT = (_, attempt) -> attempt.apply(Optional.empty());

    /**
     * @param address of the process, as {@link HttpAddress} reads it; one with https is for TLS alone
     * @param attempt opens it with these options for TLS, or in plain without any
     */
    Future<HttpClientRequest> dial(
            String address, Function<Optional<ClientSSLOptions>, Future<HttpClientRequest>> attempt);

    /** Begins a request, on a connection that is open or a new one. */
    default Future<HttpClientRequest> request(HttpClient client, String address, RequestOptions options) {
        if (InjectedFaults.isPartitioned()) {
            return Future.failedFuture("cut off");
        }
        return dial(
                address, tls -> client.request(options.setSsl(tls.isPresent()).setSslOptions(tls.orElse(null))));
    }
}
