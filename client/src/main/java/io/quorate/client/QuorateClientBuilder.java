package io.quorate.client;

import io.quorate.api.Limits;
import io.quorate.client.call.CallRunner;
import io.quorate.client.call.ClientCalls;
import io.quorate.client.call.ClientSettings;
import io.quorate.client.http.Address;
import io.quorate.client.http.CaCertificates;
import io.quorate.client.http.ConnectionSecurity;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.HttpTransport;
import io.quorate.client.http.JdkFeatures;
import io.quorate.client.protocol.Scope;
import io.quorate.client.routing.KnownWorker;
import io.quorate.client.routing.MapRouter;
import io.quorate.client.routing.MapSource;
import io.quorate.client.routing.RouteTable;
import io.quorate.client.routing.Router;
import io.quorate.client.stream.ClientWatches;
import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.SystemTiming;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Configures a {@link QuorateClient}. Only an address is required.
 *
 * <pre>{@code
 * QuorateClient client = QuorateClient.builder()
 *         .address("http://127.0.0.1:8000")
 *         .deadline(Duration.ofSeconds(2))
 *         .build();
 * }</pre>
 *
 * <p>Not thread-safe.
 */
public final class QuorateClientBuilder {
    /** The default for {@link #deadline}. A call that sends more than 8 MiB has 30 seconds by default. */
    public static final Duration DEADLINE = Duration.ofSeconds(5);

    /** The maximum deadline. It is well below the ten minutes for which a cluster retains idempotency keys. */
    public static final Duration MAX_DEADLINE = Duration.ofMinutes(5);

    /** The default for {@link #attemptTimeout}. A worker responds within two seconds by default. */
    public static final Duration ATTEMPT_TIMEOUT = Duration.ofMillis(2_500);

    /** The default for {@link #connectTimeout}. */
    public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    /** The default for {@link #maxInFlight}. */
    public static final int MAX_IN_FLIGHT = 256;

    /** The default for {@link #maxAttempts}. */
    public static final int MAX_ATTEMPTS = 64;

    /** The default for {@link #maxResponseBytes}: a value of 64 MiB plus a margin. */
    public static final int MAX_RESPONSE_BYTES = Limits.MAX_LARGE_VALUE_BYTES + (64 << 10);

    /** The default for {@link #maxMapBytes}: enough for 16,384 partitions with seven replicas. */
    public static final int MAX_MAP_BYTES = 32 << 20;

    private static final int IN_FLIGHT_CEILING = 65_536;
    private static final int BYTES_CEILING = 1 << 30;

    private final List<Address> addresses = new ArrayList<>();
    private Optional<SSLContext> tls = Optional.empty();
    private Optional<Credentials> credentials = Optional.empty();
    private Optional<RetryPolicy> retryPolicy = Optional.empty();
    private boolean fixed;
    private String region = "";
    private Duration deadline = DEADLINE;
    private Duration largeValueExtension = Duration.ofSeconds(25);
    private Duration attemptTimeout = ATTEMPT_TIMEOUT;
    private Duration connectTimeout = CONNECT_TIMEOUT;
    private int maxInFlight = MAX_IN_FLIGHT;
    private int maxAttempts = MAX_ATTEMPTS;
    private int maxResponseBytes = MAX_RESPONSE_BYTES;
    private int maxMapBytes = MAX_MAP_BYTES;

    QuorateClientBuilder() {}

    /**
     * Adds a controller or worker from which the client can fetch the partition map. Add several for fault tolerance.
     *
     * @param url the scheme, host and port, such as {@code http://127.0.0.1:8000}
     * @throws IllegalArgumentException if the URL has any other form
     */
    public QuorateClientBuilder address(String url) {
        addresses.add(Address.parse(url)
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + url + "' is not an address: it must consist of http:// or https://, a host and a port")));
        return this;
    }

    /**
     * Trusts the CA certificates in this PEM file, and uses TLS for all connections regardless of their scheme.
     *
     * @throws IllegalArgumentException if the file contains no certificate
     */
    public QuorateClientBuilder certificateAuthority(Path file) {
        tls = Optional.of(CaCertificates.trusted(file));
        return this;
    }

    /**
     * Authenticates every request with a user name and password. If any address uses {@code https}, all connections use
     * TLS.
     *
     * @throws IllegalArgumentException if the name is empty or contains a colon
     */
    public QuorateClientBuilder credentials(String name, String password) {
        credentials = Optional.of(Credentials.of(name, password));
        return this;
    }

    /**
     * Like {@link #credentials}, for a password that changes while the client is open.
     *
     * @param password called for every request, on any thread; it must not block, throw or return null
     * @throws IllegalArgumentException if the name is empty or contains a colon
     */
    public QuorateClientBuilder rotatingCredentials(String name, Supplier<String> password) {
        credentials = Optional.of(Credentials.of(name, password));
        return this;
    }

    /**
     * Authenticates every request with a token. TLS is used as for {@link #credentials}.
     *
     * @throws IllegalArgumentException if the token is malformed
     */
    public QuorateClientBuilder token(String token) {
        credentials = Optional.of(Credentials.token(token));
        return this;
    }

    /**
     * Sends requests only to the given addresses, in order, without fetching the partition map. They must be workers.
     */
    public QuorateClientBuilder onlyTheseWorkers() {
        fixed = true;
        return this;
    }

    /** Sets the client's region, such as {@code eu}. Bounded and local reads prefer replicas in that region. */
    public QuorateClientBuilder region(String name) {
        region = Objects.requireNonNull(name);
        return this;
    }

    /** Sets the timeout of a call, including all its retries: 1 ms to {@link #MAX_DEADLINE}. */
    public QuorateClientBuilder deadline(Duration time) {
        deadline = inRange("deadline", time);
        largeValueExtension = Duration.ZERO;
        return this;
    }

    /** Sets the timeout of one attempt, after which the next worker is tried: 1 ms to {@link #MAX_DEADLINE}. */
    public QuorateClientBuilder attemptTimeout(Duration time) {
        attemptTimeout = inRange("attemptTimeout", time);
        return this;
    }

    /** Sets the connection timeout: 1 ms to {@link #MAX_DEADLINE}. */
    public QuorateClientBuilder connectTimeout(Duration time) {
        connectTimeout = inRange("connectTimeout", time);
        return this;
    }

    /**
     * Limits the calls in flight, from 1 to 65,536. This also limits the connections in use, apart from one for the
     * partition map and one per watch. At the limit, a blocking call waits until its deadline, and an asynchronous call
     * fails with {@code overloaded}.
     */
    public QuorateClientBuilder maxInFlight(int calls) {
        maxInFlight = inRange("maxInFlight", calls, IN_FLIGHT_CEILING);
        return this;
    }

    /** Limits the attempts of one call, from 1 to 1,000,000. */
    public QuorateClientBuilder maxAttempts(int attempts) {
        maxAttempts = inRange("maxAttempts", attempts, 1_000_000);
        return this;
    }

    /**
     * Replaces the default backoff of calls, which honors {@code Retry-After} and fails immediately if no node was ever
     * reached. The deadline and {@link #maxAttempts} still apply. Watches are not affected.
     */
    public QuorateClientBuilder retryPolicy(RetryPolicy policy) {
        retryPolicy = Optional.of(policy);
        return this;
    }

    /**
     * Limits the response body of a single-key read or write, from 1 byte to 1 GiB. A larger value is not read. A page
     * of a listing or a watch event may be eight times as large, and the response to a batch may always have 32 MiB.
     */
    public QuorateClientBuilder maxResponseBytes(int bytes) {
        maxResponseBytes = inRange("maxResponseBytes", bytes, BYTES_CEILING);
        return this;
    }

    /** Limits the size of the partition map, from 1 byte to 1 GiB. */
    public QuorateClientBuilder maxMapBytes(int bytes) {
        maxMapBytes = inRange("maxMapBytes", bytes, BYTES_CEILING);
        return this;
    }

    private static Duration inRange(String name, Duration time) {
        if (time.compareTo(Duration.ofMillis(1)) < 0 || time.compareTo(MAX_DEADLINE) > 0) {
            throw new IllegalArgumentException(name + " must be from 1 ms to " + MAX_DEADLINE + ", not " + time);
        }
        return time;
    }

    private static int inRange(String name, int number, int max) {
        if (number < 1 || number > max) {
            throw new IllegalArgumentException(name + " must be from 1 to " + max + ", not " + number);
        }
        return number;
    }

    /**
     * Creates the client. It does not connect until the first call.
     *
     * @throws IllegalStateException if no address was added
     */
    public QuorateClient build() {
        if (addresses.isEmpty()) {
            throw new IllegalStateException("a client needs the address of a controller or of a worker");
        }
        ClientSettings settings = new ClientSettings(
                deadline,
                largeValueExtension,
                attemptTimeout,
                maxInFlight,
                maxAttempts,
                maxResponseBytes,
                region,
                retryPolicy);

        Executor threads = JdkFeatures.threads();
        CallTiming timing = new SystemTiming();
        HttpTransport transport =
                new HttpTransport(connectTimeout, threads, ConnectionSecurity.of(tls, credentials, addresses));
        RouteTable given = RouteTable.of(addresses.stream()
                .map(address -> new KnownWorker(Optional.empty(), address, ""))
                .toList());
        Router router = fixed
                ? any -> given
                : new MapRouter(
                        new MapSource(transport, timing, addresses, maxMapBytes, connectTimeout), timing, threads);
        CallRunner runner = new CallRunner(router, transport, timing, settings, threads);
        return new QuorateClient(
                new ClientCalls(runner, Scope.DEFAULT),
                new ClientWatches(router, transport, settings),
                new ConcurrentLinkedDeque<>());
    }
}
