package io.quorate.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.core.cluster.FeatureLevel;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster with changing membership: controllers c1 to c9 and workers w1 to w9, each a process with its own directory
 * and address.
 */
public final class DynamicCluster implements AutoCloseable {
    private static final List<String> FOUNDERS = List.of("c1", "c2", "c3");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final int port = PortBlock.free();
    private final Path directory = Quorate.freshDirectory("machines");
    private final Map<String, Process> running = new ConcurrentSkipListMap<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Thread atExit = new Thread(() -> running.values().forEach(Process::destroyForcibly));

    /** Starts three controllers and four workers. */
    public DynamicCluster() {
        this(List.of("c1", "c2", "c3", "w1", "w2", "w3", "w4"));
    }

    /** Starts only these. */
    public DynamicCluster(List<String> ids) {
        Runtime.getRuntime().addShutdownHook(atExit);
        start(ids.toArray(String[]::new));
    }

    /**
     * Workers are configured with the currently running controllers; the initial controllers always with each other.
     */
    public void start(String... ids) {
        for (String id : ids) {
            Map<String, String> settings = new TreeMap<>(Map.of(
                    "ID",
                    id,
                    "ADDRESS",
                    address(id),
                    "DATA_DIR",
                    directory(id).toString(),
                    "CONTROLLER",
                    controllers(),
                    "REDIS_PORT",
                    "off",
                    "PARTITIONS",
                    "8",
                    "WORKERS",
                    "4",
                    "HEARTBEAT_TIMEOUT",
                    "3"));
            if (FOUNDERS.contains(id)) {
                settings.put(
                        "CONTROLLERS",
                        FOUNDERS.stream()
                                .map(each -> each + "@127.0.0.1:" + port(each) + ":" + (port(each) + 1_000))
                                .collect(Collectors.joining(",")));
            } else {
                settings.put("JOIN", "yes");
            }
            running.put(
                    id,
                    Quorate.start(
                            directory.resolve(id + ".txt"),
                            settings,
                            List.of(id.startsWith("c") ? "controller" : "worker")));
        }
    }

    public Path directory(String id) {
        return directory.resolve(id);
    }

    private int port(String id) {
        return port + Integer.parseInt(id.substring(1)) + (id.startsWith("c") ? 100 : 0);
    }

    public String address(String id) {
        return "http://127.0.0.1:" + port(id);
    }

    private String controllers() {
        return running.keySet().stream()
                .filter(id -> id.startsWith("c"))
                .map(this::address)
                .collect(Collectors.joining(","));
    }

    /** Runs a command that must exit with this code, and returns its output. */
    public String run(int exitCode, String... arguments) {
        Quorate.Ended ended = Quorate.run(Map.of("CONTROLLER", controllers()), List.of(arguments));
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(exitCode);
        return ended.output();
    }

    /** Kills processes with SIGKILL. */
    public void kill(String... ids) throws IOException {
        Stream.of(ids).forEach(id -> Objects.requireNonNull(running.get(id)).destroyForcibly());
        for (String id : ids) {
            awaitEnd(id);
        }
    }

    /** Waits for a process to exit and returns its output. */
    public String awaitEnd(String id) throws IOException {
        Objects.requireNonNull(running.get(id))
                .onExit()
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
        running.remove(id);
        return Files.readString(directory.resolve(id + ".txt"));
    }

    /** Waits until the response to a GET contains all these texts. */
    public void awaitAnswer(String id, String target, String... texts) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address(id) + target))
                .timeout(TIMEOUT)
                .build();
        await(id + target)
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(
                                http.send(request, BodyHandlers.ofString()).body())
                        .contains(texts));
    }

    /**
     * Waits until the cluster is at this release's feature level and every partition has a leader and all its replicas.
     */
    public void awaitHealthy(String controller) {
        awaitAnswer(controller, "/health", "\"clusterLevel\":" + FeatureLevel.CURRENT);
        awaitAnswer(
                controller, "/partitions", "\"partitions\":8", "\"underReplicated\":0,\"leaderless\":0,\"moving\":0");
    }

    @Override
    public void close() {
        running.values().forEach(Process::destroyForcibly);
        Runtime.getRuntime().removeShutdownHook(atExit);
        http.close();
    }
}
