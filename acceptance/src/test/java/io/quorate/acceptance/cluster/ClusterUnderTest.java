package io.quorate.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;

/**
 * A {@code quorate up} cluster with its own ports and directory, by default with one process per node.
 *
 * <p>Processes are signaled only by the PIDs in that directory, and all have exited when {@link #close} returns.
 * Requests are thread-safe.
 */
public final class ClusterUnderTest implements AutoCloseable {
    private static final Duration READY_LIMIT = Duration.ofSeconds(60);
    private static final Duration END_LIMIT = Duration.ofSeconds(20);
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(10);

    private final Path directory;
    private final int port;
    private final List<String> flags;
    private final Map<String, String> environment;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Thread atExit = new Thread(this::killAll, "end-cluster");
    private Process up;

    /** @param flags the flags of {@code up}, other than the directory and the port */
    private ClusterUnderTest(Path directory, int port, List<String> flags, Map<String, String> environment) {
        this.directory = directory;
        this.port = port;
        this.flags = flags;
        this.environment = environment;
        this.up = launch();
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Starts a cluster; on return it serves every key and every partition has all of its replicas. */
    public static ClusterUnderTest up(String name, String... flags) {
        return start(name, Stream.concat(Stream.of("--processes"), Stream.of(flags)), Map.of());
    }

    /**
     * Like {@link #up}, but with all nodes in one process. They can be stopped and started, but not killed or paused.
     */
    public static ClusterUnderTest inOneProcess(String name, String... flags) {
        return start(name, Stream.of(flags), Map.of());
    }

    /** Like {@link #inOneProcess}, with options for its JVM. */
    public static ClusterUnderTest withJavaOptions(String name, String options, String... flags) {
        return start(name, Stream.of(flags), Map.of("QUORATE_JAVA_OPTS", options));
    }

    /** Starts one worker and a controller in one process with the given heap size. */
    public static ClusterUnderTest withHeap(String name, String heap, String... flags) {
        return start(
                name,
                Stream.concat(Stream.of("--workers=1", "--replicas=1", "--write-quorum=1"), Stream.of(flags)),
                Map.of("QUORATE_JAVA_OPTS", "-Xmx" + heap));
    }

    /** Starts the cluster in an existing directory, with all nodes in one process. */
    public static ClusterUnderTest of(Path directory, String... flags) {
        return start(directory, Stream.of(flags), Map.of());
    }

    private static ClusterUnderTest start(String name, Stream<String> flags, Map<String, String> environment) {
        return start(Quorate.freshDirectory(name), flags, environment);
    }

    private static ClusterUnderTest start(Path directory, Stream<String> flags, Map<String, String> environment) {
        ClusterUnderTest cluster = new ClusterUnderTest(directory, PortBlock.free(), flags.toList(), environment);
        boolean whole = false;
        try {
            cluster.awaitReady();
            cluster.awaitHealthy(READY_LIMIT);
            whole = true;
            return cluster;
        } finally {
            if (!whole) {
                cluster.close();
            }
        }
    }

    private Process launch() {
        List<String> arguments = new ArrayList<>(List.of("up", "--data", directory.toString(), "--port"));
        arguments.add(Integer.toString(port));
        arguments.addAll(flags);
        return Quorate.start(output(), environment, arguments);
    }

    private Path output() {
        return directory.resolve("up.txt");
    }

    public long pid() {
        return up.pid();
    }

    public Path directory() {
        return directory;
    }

    /** The port of the first controller. */
    public int port() {
        return port;
    }

    private void awaitReady() {
        await("ready").atMost(READY_LIMIT).until(() -> {
            assertThat(up.isAlive()).as("up is running; output: %s", printed()).isTrue();
            return printed().lines().anyMatch("ready"::equals);
        });
    }

    private String printed() {
        try {
            return Files.exists(output()) ? Files.readString(output()) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the first replica of each partition leads it. Until then, rebalancing moves leaders. */
    public void awaitPreferredLeaders() {
        await("the first replica of each partition leads")
                .atMost(Duration.ofSeconds(60))
                .until(() -> stream(partitions().path("partitions"))
                        .allMatch(partition -> partition
                                .path("replicas")
                                .path(0)
                                .path("worker")
                                .equals(partition.path("leader"))));
    }

    /** Waits until every partition has a leader and as many live replicas as it should have. */
    public void awaitHealthy(Duration limit) {
        await("every partition is healthy").atMost(limit).untilAsserted(() -> {
            JsonNode summary = partitions().path("summary");
            assertThat(List.of("underReplicated", "leaderless", "moving"))
                    .as("summary %s", summary)
                    .allMatch(each -> summary.path(each).asInt(-1) == 0);
        });
    }

    /** Kills all processes at once, like a power failure, and waits for them to exit. */
    public void losePower() {
        awaitEnd(killAll());
    }

    private List<ProcessHandle> killAll() {
        List<ProcessHandle> processes = new ArrayList<>(nodeProcesses());
        processes.add(up.toHandle());
        processes.forEach(ProcessHandle::destroyForcibly);
        return processes;
    }

    /** Restarts the cluster from its directory and waits until it serves every key. */
    public void startAgain() {
        try {
            Files.deleteIfExists(output());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        up = launch();
        awaitReady();
    }

    /** Kills a node with SIGKILL and waits for it to exit. */
    public void kill(String id) {
        ProcessHandle process = process(id);
        process.destroyForcibly();
        awaitEnd(List.of(process));
    }

    /** Suspends a node with SIGSTOP. */
    public void pause(String id) {
        control("pause", id);
    }

    /** Resumes a suspended node. */
    public void resume(String id) {
        control("resume", id);
    }

    /** Shuts a node down gracefully. */
    public void stop(String id) {
        control("stop", id);
    }

    /** Restarts a node. */
    public void start(String id) {
        control("start", id);
    }

    private void control(String command, String id) {
        Quorate.Ended ended = Quorate.run(command, id, "--data", directory.toString());
        assertThat(ended.exitCode())
                .as("%s %s: %s", command, id, ended.output())
                .isZero();
    }

    private ProcessHandle process(String id) {
        return Stream.of(directory.resolve(id).resolve("pid"))
                .flatMap(this::living)
                .findFirst()
                .orElseThrow(() -> new AssertionError(id + " is not running"));
    }

    private List<ProcessHandle> nodeProcesses() {
        try (Stream<Path> children = Files.list(directory)) {
            return children.map(child -> child.resolve("pid"))
                    .flatMap(this::living)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The PID may have been reused, so the command line must contain this cluster's directory. */
    private Stream<ProcessHandle> living(Path pidFile) {
        if (!Files.exists(pidFile)) {
            return Stream.empty();
        }
        try {
            long pid = Long.parseLong(Files.readString(pidFile).strip());
            String command = Files.readString(Path.of("/proc", Long.toString(pid), "cmdline"));
            return command.contains(directory.toString()) ? ProcessHandle.of(pid).stream() : Stream.empty();
        } catch (IOException ended) {
            return Stream.empty();
        }
    }

    private static void awaitEnd(List<ProcessHandle> processes) {
        await("processes end")
                .atMost(END_LIMIT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> processes.stream().noneMatch(ClusterUnderTest::runs));
    }

    /** A zombie process counts as exited. */
    private static boolean runs(ProcessHandle process) {
        if (!process.isAlive()) {
            return false;
        }
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            return !stat.startsWith(") Z", stat.lastIndexOf(')'));
        } catch (IOException ended) {
            return false;
        }
    }

    @Override
    public void close() {
        losePower();
        Runtime.getRuntime().removeShutdownHook(atExit);
        http.close();
    }

    /** The ids of the workers that were started. */
    public List<String> workers() {
        try (Stream<Path> parts = Files.list(directory)) {
            return parts.map(part -> String.valueOf(part.getFileName()))
                    .filter(id -> id.matches("w\\d+"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The controller's status of a worker. */
    public String status(String worker) {
        return stream(get(activeController(), "/workers").json().path("workers"))
                .filter(each -> each.path("id").asString("").equals(worker))
                .map(each -> each.path("status").asString(""))
                .findFirst()
                .orElse("unknown");
    }

    /** Returns the active controller. Waits out an election, which a busy machine can cause at any time. */
    public String activeController() {
        return await("an active controller")
                .atMost(READY_LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .until(this::findActiveController, Optional::isPresent)
                .orElseThrow();
    }

    private Optional<String> findActiveController() {
        return Stream.of("c1", "c2", "c3")
                .filter(id -> Files.exists(directory.resolve(id)))
                .map(id -> tryGet(id, "/health"))
                .filter(NodeResponse::isSuccess)
                .map(NodeResponse::json)
                .filter(health -> health.path("active").asBoolean(false))
                .map(health -> health.path("id").asString(""))
                .findFirst();
    }

    /** {@code GET /partitions} of the active controller. */
    public JsonNode partitions() {
        return get(activeController(), "/partitions").json();
    }

    /** The elements of an array. */
    public static Stream<JsonNode> stream(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    /** Returns the partition of a key. */
    public static int partition(String key, int partitions) {
        return new Partitioning(partitions).of(Bytes.utf8(key));
    }

    /** Writes a value through a worker. */
    public NodeResponse put(String worker, String key, String value) throws IOException {
        return send(request(worker, "/kv/" + encoded(key))
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString("{\"value\":\"" + value + "\"}")));
    }

    /** Writes a value exactly once, and retries while a failover makes the write fail or its outcome unknown. */
    public NodeResponse putEventually(String worker, String key, String value) {
        HttpRequest.Builder write = request(worker, "/kv/" + encoded(key))
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .PUT(BodyPublishers.ofString("{\"value\":\"" + value + "\"}"));
        return await("a write through " + worker)
                .atMost(READY_LIMIT)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> send(write), NodeResponse::isSuccess);
    }

    /** Reads a key from a worker. */
    public NodeResponse read(String worker, String key) {
        return get(worker, "/kv/" + encoded(key));
    }

    /** Reads a key from a worker's own replica. */
    public NodeResponse readLocal(String worker, String key) {
        return get(worker, "/kv/" + encoded(key) + "?consistency=local");
    }

    public NodeResponse get(String id, String target) {
        try {
            return send(request(id, target));
        } catch (IOException e) {
            throw new UncheckedIOException(id + " " + target, e);
        }
    }

    /** Like {@link #get}, but returns status 0 if there is no response. */
    public NodeResponse tryGet(String id, String target) {
        try {
            return send(request(id, target));
        } catch (IOException e) {
            return new NodeResponse(0, e.toString());
        }
    }

    public NodeResponse post(String id, String target, String body) {
        try {
            return send(request(id, target)
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString(body)));
        } catch (IOException e) {
            throw new UncheckedIOException(id + " " + target, e);
        }
    }

    /** Sends a key request to a worker, with additional headers and an optional body. */
    public HttpResponse<String> sendKeyRequest(
            String worker, String method, String keyAndQuery, Map<String, String> headers, String body)
            throws IOException {
        HttpRequest.Builder request = request(worker, "/kv/" + keyAndQuery);
        headers.forEach(request::header);
        try {
            return http.send(
                    request.method(method, BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Returns the HTTP address of a node. */
    public String address(String id) {
        int number = Integer.parseInt(id.substring(1));
        return "http://127.0.0.1:" + (id.startsWith("w") ? port + number : port + (number - 1) * 100);
    }

    public int redisPort(String worker) {
        return port - 1_000 + Integer.parseInt(worker.substring(1));
    }

    public Path dataDirectory(String id) {
        return directory.resolve(id).resolve("data");
    }

    private HttpRequest.Builder request(String id, String target) {
        return HttpRequest.newBuilder(URI.create(address(id) + target)).timeout(REQUEST_LIMIT);
    }

    private NodeResponse send(HttpRequest.Builder request) throws IOException {
        try {
            var response = http.send(request.build(), BodyHandlers.ofString());
            return new NodeResponse(response.statusCode(), response.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static String encoded(String key) {
        return URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
