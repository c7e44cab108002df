package io.quorate.client;

import io.quorate.api.Limits;
import io.quorate.client.call.CallRunner;
import io.quorate.client.call.ClientSettings;
import io.quorate.client.http.Address;
import io.quorate.client.http.CaCertificates;
import io.quorate.client.http.ConnectionSecurity;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.HttpTransport;
import io.quorate.client.http.JdkFeatures;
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
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;

/**
 * The settings of a new client; all but the addresses have a default.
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
    /** The deadline of a call unless {@link #deadline} says otherwise. */
    public static final Duration DEADLINE = Duration.ofSeconds(5);

    /** The longest deadline: a cluster remembers the names of writes for ten minutes. */
    public static final Duration MAX_DEADLINE = Duration.ofMinutes(5);

    /** The limit of an attempt unless {@link #attemptLimit} says otherwise: a worker answers within two seconds. */
    public static final Duration ATTEMPT_LIMIT = Duration.ofMillis(2_500);

    /** How long a connection may take to be made unless {@link #connectLimit} says otherwise. */
    public static final Duration CONNECT_LIMIT = Duration.ofSeconds(1);

    /** The most calls under way at once unless {@link #maxInFlight} says otherwise. */
    public static final int MAX_IN_FLIGHT = 256;

    /** The most attempts of one call unless {@link #maxAttempts} says otherwise. */
    public static final int MAX_ATTEMPTS = 64;

    /** The longest answer in bytes unless {@link #maxResponseBytes} says otherwise: the longest value and some more. */
    public static final int MAX_RESPONSE_BYTES = Limits.MAX_VALUE_BYTES + (64 << 10);

    /** The longest map in bytes unless {@link #maxMapBytes} says otherwise: 16,384 partitions with seven replicas. */
    public static final int MAX_MAP_BYTES = 32 << 20;

    private static final int IN_FLIGHT_CEILING = 65_536;
    private static final int BYTES_CEILING = 1 << 30;

    private final List<Address> addresses = new ArrayList<>();
    private Optional<SSLContext> tls = Optional.empty();
    private Optional<Credentials> credentials = Optional.empty();
    private boolean fixed;
    private String region = "";
    private Duration deadline = DEADLINE;
    private Duration attemptLimit = ATTEMPT_LIMIT;
    private Duration connectLimit = CONNECT_LIMIT;
    private int maxInFlight = MAX_IN_FLIGHT;
    private int maxAttempts = MAX_ATTEMPTS;
    private int maxResponseBytes = MAX_RESPONSE_BYTES;
    private int maxMapBytes = MAX_MAP_BYTES;

    QuorateClientBuilder() {}

    /**
     * Adds the address of a controller or of a worker, from which the client learns the map; with more of them it is likelier that one answers.
     *
     * @param url scheme, host and port, such as {@code http://127.0.0.1:8000}
     * @throws IllegalArgumentException when the text is anything else
     */
    public QuorateClientBuilder address(String url) {
        addresses.add(Address.parse(url)
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + url + "' is not an address: give http:// or https://, a host and a port")));
        return this;
    }

    /**
     * Asks every process by TLS, whatever its address begins with, and trusts the certificates of that authority, in PEM.
     *
     * @throws IllegalArgumentException when the file holds none
     */
    public QuorateClientBuilder certificateAuthority(Path file) {
        tls = Optional.of(CaCertificates.trusted(file));
        return this;
    }

    /**
     * Signs in with a name and a password, which are sent with every request. Once an address begins with {@code https}, all
     * processes are asked by TLS.
     *
     * @throws IllegalArgumentException when the name is empty or has a colon
     */
    public QuorateClientBuilder credentials(String name, String password) {
        credentials = Optional.of(Credentials.of(name, password));
        return this;
    }

    /**
     * Signs in with a token, as {@link #credentials} does with a password.
     *
     * @throws IllegalArgumentException when the text cannot be a token
     */
    public QuorateClientBuilder token(String token) {
        credentials = Optional.of(Credentials.token(token));
        return this;
    }

    /** Asks only the given addresses, which have to be those of workers, in their order and without a map. */
    public QuorateClientBuilder onlyTheseWorkers() {
        fixed = true;
        return this;
    }

    /** Says where this client is, such as {@code eu}: bounded and local reads go to the replicas there. */
    public QuorateClientBuilder region(String name) {
        region = Objects.requireNonNull(name);
        return this;
    }

    /** How long a call may take with all its attempts: 1 ms to {@link #MAX_DEADLINE}. */
    public QuorateClientBuilder deadline(Duration time) {
        deadline = inRange("deadline", time);
        return this;
    }

    /** How long one attempt may take before another worker is asked: 1 ms to {@link #MAX_DEADLINE}. */
    public QuorateClientBuilder attemptLimit(Duration time) {
        attemptLimit = inRange("attemptLimit", time);
        return this;
    }

    /** How long a connection may take to be made: 1 ms to {@link #MAX_DEADLINE}. */
    public QuorateClientBuilder connectLimit(Duration time) {
        connectLimit = inRange("connectLimit", time);
        return this;
    }

    /**
     * The most calls under way at once, 1 to 65,536. No more connections than that are in use, except for one that fetches
     * the map and one for each watch. Beyond it a blocking call waits within its deadline, and an asynchronous one is
     * refused as {@code overloaded}.
     */
    public QuorateClientBuilder maxInFlight(int calls) {
        maxInFlight = inRange("maxInFlight", calls, IN_FLIGHT_CEILING);
        return this;
    }

    /** The most attempts of one call, 1 to 1,000,000. */
    public QuorateClientBuilder maxAttempts(int attempts) {
        maxAttempts = inRange("maxAttempts", attempts, 1_000_000);
        return this;
    }

    /**
     * The longest body of an answer to a read or a write of one key in bytes, 1 to 1 GiB; a longer value is not read. A page
     * of a listing and a change of a watch may have eight times as many, the answer to a batch at least 32 MiB.
     */
    public QuorateClientBuilder maxResponseBytes(int bytes) {
        maxResponseBytes = inRange("maxResponseBytes", bytes, BYTES_CEILING);
        return this;
    }

    /** The longest map in bytes, 1 to 1 GiB. */
    public QuorateClientBuilder maxMapBytes(int bytes) {
        maxMapBytes = inRange("maxMapBytes", bytes, BYTES_CEILING);
        return this;
    }

    private static Duration inRange(String name, Duration time) {
        if (time.compareTo(Duration.ofMillis(1)) < 0 || time.compareTo(MAX_DEADLINE) > 0) {
            throw new IllegalArgumentException(name + " is from 1 ms to " + MAX_DEADLINE + ", not " + time);
        }
        return time;
    }

    private static int inRange(String name, int number, int max) {
        if (number < 1 || number > max) {
            throw new IllegalArgumentException(name + " is from 1 to " + max + ", not " + number);
        }
        return number;
    }

    /**
     * Makes the client, which connects to nobody before its first call.
     *
     * @throws IllegalStateException when no address was given
     */
    public QuorateClient build() {
        if (addresses.isEmpty()) {
            throw new IllegalStateException("a client needs the address of a controller or of a worker");
        }
        ClientSettings settings = new ClientSettings(
                deadline, attemptLimit, connectLimit, maxInFlight, maxAttempts, maxResponseBytes, maxMapBytes, region);
        return start(settings);
    }

    private QuorateClient start(ClientSettings settings) {
        Executor threads = JdkFeatures.threads();
        CallTiming timing = new SystemTiming();
        HttpTransport transport = new HttpTransport(
                settings.connectTimeout(), threads, ConnectionSecurity.of(tls, credentials, addresses));
        Router router = fixed
                ? Router.ofWorkers(addresses)
                : Router.ofMap(addresses, transport, timing, settings.maxMapBytes(), threads);
        return new QuorateClient(
                new CallRunner(router, transport, timing, settings, threads),
                new ClientWatches(router, transport, settings, threads));
    }
}
