package io.quorate.test;

import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A test cluster with a controller, {@code c1}, and workers, {@code w1} and so on. Each node is a process with its own
 * loopback ports and data directory. An injected fault is in effect when its method returns. Thread-safe.
 */
public final class TestCluster implements AutoCloseable {
    private static final String CONTROLLER = "c1";
    private static final int MAX_WORKERS = 16;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration MAX_CLOCK_SHIFT = Duration.ofDays(36_500);
    private static final Pattern HEALTHY = Pattern.compile(
            "\"summary\":\\{\"partitions\":[1-9].*?\"underReplicated\":0,\"leaderless\":0,\"moving\":0");
    private static final Pattern ALL_HAVE_LEADERS =
            Pattern.compile("\"summary\":\\{\"partitions\":[1-9].*?\"leaderless\":0");
    private static final Pattern LEADER = Pattern.compile("\"primaryId\":\"(\\w+)\"");
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    /**
     * The controller waits this long for workers to join. After a slower startup, a worker may not have its replicas
     * yet.
     */
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(3);

    private record Ports(int http, int peer, int redis, int sentinel, int cluster) {}

    private final Path directory = Files.createTempDirectory(Installation.directory(), "cluster-");
    private final ReservedPorts reserved = new ReservedPorts();
    private final Map<String, Ports> ports = new LinkedHashMap<>();
    private final Map<String, Host> running = new TreeMap<>();

    /** For each killed worker, a JVM that is warming up to replace it. */
    private final Map<String, Host> replacements = new HashMap<>();

    private final Set<String> paused = new HashSet<>();
    private final Set<String> cut = new HashSet<>();
    private final List<String> settings = new ArrayList<>();
    private final QuorateClient client;
    private Duration clockShift = Duration.ZERO;

    private TestCluster(int workers, List<String> given) throws IOException {
        for (int number = 0; number <= workers; number++) {
            ports.put(
                    number == 0 ? CONTROLLER : "w" + number,
                    new Ports(reserved.next(), reserved.next(), reserved.next(), reserved.next(), reserved.next()));
        }
        settings.addAll(List.of(
                "WORKERS=" + workers,
                "REPLICAS=" + Math.min(3, workers),
                "WRITE_QUORUM=" + Math.min(2, workers),
                "PARTITIONS=8",
                "CONTROLLER=" + address(CONTROLLER)));
        settings.addAll(given);
        QuorateClientBuilder builder = QuorateClient.builder();
        ports.keySet().forEach(id -> builder.address(address(id)));
        client = builder.build();
    }

    /**
     * Starts a cluster without JUnit, and returns when it serves every key.
     *
     * @param workers 1 to 16
     * @param settings such as {@code WRITE_QUORUM=3}
     * @throws IllegalStateException if the cluster fails to start
     */
    public static TestCluster launch(int workers, String... settings) {
        if (workers < 1 || workers > MAX_WORKERS) {
            throw new IllegalArgumentException(
                    "A test cluster must have 1 to " + MAX_WORKERS + " workers, not " + workers + ".");
        }
        try {
            return new TestCluster(workers, List.of(settings)).startAll();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized TestCluster startAll() {
        try {
            long startNanos = System.nanoTime();
            ports.keySet().forEach(this::startAsync);
            running.values().forEach(Host::await);
            awaitPartitions(ALL_HAVE_LEADERS);
            if (System.nanoTime() - startNanos > JOIN_TIMEOUT.toNanos()) {
                awaitHealthy();
            }
            return this;
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private void startAsync(String id) {
        String role = id.equals(CONTROLLER) ? "controller" : "worker";
        Ports own = ports(id);
        Host spare = replacements.remove(id);
        running.put(
                id,
                (spare == null ? Host.take(role) : spare)
                        .send("ahead", Long.toString(clockShift.toMillis()))
                        .send(
                                role,
                                String.join("\t", settings),
                                "ID=" + id,
                                "DATA_DIR=" + directory.resolve(id),
                                "PORT=" + own.http(),
                                "PEER_PORT=" + own.peer(),
                                "REDIS_PORT=" + own.redis(),
                                "SENTINEL_PORT=" + (isOn("SENTINEL_PORT") ? own.sentinel() : "off"),
                                "CLUSTER_PORT=" + (isOn("CLUSTER_PORT") ? own.cluster() : "off")));
    }

    private boolean isOn(String port) {
        return settings.contains(port + "=on");
    }

    private String optionalAddress(String setting, int port) {
        if (!isOn(setting)) {
            throw new IllegalStateException("Add the setting " + setting + "=on to the test cluster.");
        }
        return "127.0.0.1:" + port;
    }

    /** Returns a client, which is closed with the cluster. */
    public QuorateClient client() {
        return client;
    }

    /** Returns the IDs of all workers, including stopped ones. */
    public List<String> workers() {
        return ports.keySet().stream().skip(1).toList();
    }

    /** Returns the HTTP address of a node. */
    public String address(String id) {
        return "http://127.0.0.1:" + ports(id).http();
    }

    /** Returns the Redis address of a worker. */
    public String redisAddress(String worker) {
        return "redis://127.0.0.1:" + ports(worker).redis();
    }

    /** Returns the {@code host:port} of a worker for Sentinel clients. Requires {@code SENTINEL_PORT=on}. */
    public String sentinelAddress(String worker) {
        return optionalAddress("SENTINEL_PORT", ports(worker).sentinel());
    }

    /** Returns the {@code host:port} of a worker for Redis Cluster clients. Requires {@code CLUSTER_PORT=on}. */
    public String clusterAddress(String worker) {
        return optionalAddress("CLUSTER_PORT", ports(worker).cluster());
    }

    /** Returns the leader of the key's partition according to the controller, waiting until there is one. */
    public String leaderOf(String key) {
        return await(
                        CONTROLLER,
                        "/map?key="
                                + URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20"),
                        LEADER)
                .group(1);
    }

    /** Kills a node with SIGKILL. Its data is retained. */
    public synchronized void kill(String id) {
        host(id).kill();
        running.remove(id);
        paused.remove(id);
        cut.remove(id);
        if (!id.equals(CONTROLLER)) {
            replacements.put(id, warmedUp());
        }
    }

    /** Returns a host that has loaded its classes by starting and stopping a throwaway worker. */
    private Host warmedUp() {
        try {
            String unusedAddress = "http://127.0.0.1:" + ports(CONTROLLER).redis();
            return Host.take("worker")
                    .send(
                            "worker",
                            "CONTROLLER=" + unusedAddress,
                            "DATA_DIR=" + directory.resolve(UUID.randomUUID().toString()),
                            "PORT=" + reserved.next(),
                            "PEER_PORT=" + reserved.next(),
                            "REDIS_PORT=off")
                    .send("end");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Restarts a killed node. */
    public synchronized void start(String id) {
        if (running.containsKey(id)) {
            throw new IllegalStateException(id + " is already running.");
        }
        startAsync(id);
        host(id).await();
    }

    /** Suspends a node with SIGSTOP: its connections stay open, but it does not respond. */
    public synchronized void pause(String id) {
        host(id).signal("STOP");
        paused.add(id);
    }

    /** Resumes a suspended node. */
    public synchronized void resume(String id) {
        host(id).signal("CONT");
        paused.remove(id);
        host(id).await();
    }

    /** Isolates a worker from the rest of the cluster (a network partition). Clients can still reach it. */
    public synchronized void cut(String worker) {
        if (worker.equals(CONTROLLER)) {
            throw new IllegalArgumentException("Only workers can be isolated. Pause the controller instead.");
        }
        send(worker, "cut", "true");
        cut.add(worker);
    }

    /** Ends all network partitions. */
    public synchronized void reconnect() {
        cut.forEach(id -> send(id, "cut", "false"));
        cut.clear();
    }

    /** Advances the clocks of all nodes, for example to expire keys. Requests in flight may time out. */
    public synchronized void advance(Duration time) {
        if (time.isNegative() || clockShift.plus(time).compareTo(MAX_CLOCK_SHIFT) > 0) {
            throw new IllegalArgumentException("Cannot advance the clocks by " + time
                    + ": the duration must not be negative, and the total is limited to 100 years.");
        }
        clockShift = clockShift.plus(time);
        running.keySet().forEach(id -> send(id, "ahead", Long.toString(clockShift.toMillis())));
    }

    /** Returns the current time on the cluster's clocks. */
    public synchronized Instant now() {
        return Instant.now().plus(clockShift);
    }

    /** Waits up to a minute until every partition has a leader and all its replicas. */
    public synchronized void awaitHealthy() {
        awaitPartitions(HEALTHY);
    }

    private void awaitPartitions(Pattern expected) {
        running.keySet().stream()
                .filter(id -> !paused.contains(id) && !cut.contains(id))
                .forEach(id -> await(id, "/readyz", Pattern.compile("")));
        await(CONTROLLER, "/partitions", expected);
    }

    /** Returns the log of a node's process, including output from earlier tests. */
    public synchronized String log(String id) {
        return host(id).log();
    }

    private Matcher await(String id, String target, Pattern expected) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address(id) + target))
                .timeout(TIMEOUT)
                .build();
        String last = "";
        for (long startNanos = System.nanoTime();
                System.nanoTime() - startNanos < TIMEOUT.toNanos();
                LockSupport.parkNanos(POLL.toNanos())) {
            try {
                HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
                last = response.body();
                Matcher found = expected.matcher(last);
                if (response.statusCode() == 200 && found.find()) {
                    return found;
                }
            } catch (IOException failure) {
                last = failure.toString();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        throw new IllegalStateException(id + " timed out on " + target + "; last response: " + last);
    }

    private void send(String id, String... arguments) {
        host(id).send(arguments);
        if (!paused.contains(id)) {
            host(id).await();
        }
    }

    private Host host(String id) {
        return Optional.ofNullable(running.get(id))
                .orElseThrow(
                        () -> new IllegalStateException(id + " is not running. Running nodes: " + running.keySet()));
    }

    private Ports ports(String id) {
        return Optional.ofNullable(ports.get(id))
                .orElseThrow(() ->
                        new IllegalArgumentException(id + " is not a node of this cluster. Nodes: " + ports.keySet()));
    }

    /** Stops the cluster and deletes its data. */
    @Override
    public synchronized void close() {
        client.close();
        paused.forEach(id -> host(id).signal("CONT"));
        running.values().forEach(host -> host.send("end"));
        running.values().forEach(Host::release);
        replacements.values().forEach(Host::release);
        replacements.clear();
        running.clear();
        paused.clear();
        reserved.release();
        Installation.delete(directory);
    }
}
