package io.quorate.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.platform.tls.CertificateAuthority;
import io.quorate.platform.tls.PemDirectory;
import io.quorate.platform.tls.Subject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Three controllers and four workers, each a separate process that may run a different distribution. */
public final class MixedReleaseCluster implements AutoCloseable {
    /** The commit of the last release without the partitioner CRC16, and without large values in the Java client. */
    public static final String RELEASE_0_3 = "7bc4e7f2";

    public static final List<String> ALL = List.of("c1", "c2", "c3", "w1", "w2", "w3", "w4");
    public static final int PARTITIONS = 8;

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final JsonMapper MAPPER = new JsonMapper();

    private final int port = PortBlock.free();
    private final Path directory = Quorate.freshDirectory("parts");
    private final Map<String, Process> running = new TreeMap<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private final Path certificates;
    private final boolean strict;
    private final Thread atExit = new Thread(() -> running.values().forEach(Process::destroyForcibly));
    private volatile String restarting = "";

    /** Starts all nodes from this distribution, with new certificates. */
    public static MixedReleaseCluster of(Path dist) throws Exception {
        Path certificates = Quorate.freshDirectory("mixed-tls");
        CertificateAuthority authority = CertificateAuthority.create("Test", Duration.ofDays(60));
        for (String id : ALL) {
            certify(certificates, id, authority, authority);
        }
        return new MixedReleaseCluster(dist, certificates, false);
    }

    /** Returns the distribution of the last release, whose commit only {@code ./quorate} names. */
    public static Path released() throws IOException, InterruptedException {
        return released("");
    }

    /** Returns the distribution of a release, which is built on first use. */
    public static Path released(String commit) throws IOException, InterruptedException {
        Process build = new ProcessBuilder("../quorate", "--released", commit)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String directory = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(build.waitFor()).isZero();
        return Path.of(directory);
    }

    /** @param strict whether they required TLS before they were stopped */
    public MixedReleaseCluster(Path dist, Path certificates, boolean strict) {
        this.certificates = certificates;
        this.strict = strict;
        Runtime.getRuntime().addShutdownHook(atExit);
        ALL.forEach(id -> running.put(id, start(id, dist)));
    }

    /** Issues a node's certificate into its directory. */
    public static void certify(Path certificates, String id, CertificateAuthority trusted, CertificateAuthority signer)
            throws Exception {
        Subject.Kind kind = id.startsWith("c") ? Subject.Kind.CONTROLLER : Subject.Kind.WORKER;
        CertificateAuthority.Issued issued =
                signer.issue(new Subject(kind, id), List.of("127.0.0.1"), Duration.ofDays(60));
        new PemDirectory(certificates.resolve(id)).write(trusted, issued);
    }

    private Process start(String id, Path dist) {
        List<String> command =
                new ArrayList<>(List.of(dist.resolve("bin/quorate").toString()));
        command.add(id.startsWith("c") ? "controller" : "worker");
        command.addAll(List.of("--id", id, "--port", Integer.toString(port(id))));
        command.addAll(List.of("--data-dir", directory.resolve(id).toString()));
        command.addAll(flags(id));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output(id)));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("QUORATE_JAVA_OPTS", Quorate.SHORT_LIVED);
        builder.environment().put("TLS_DIR", certificates.toString());
        // Seven processes share the machine with other tests, so a leader transfer can exceed the default.
        builder.environment().put("REQUEST_TIMEOUT", "30");
        try {
            if (strict) {
                Files.createDirectories(directory.resolve(id).resolve(".quorate"));
                Files.write(directory.resolve(id).resolve(".quorate/tls-required"), new byte[0]);
            }
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> flags(String id) {

        return id.startsWith("c")
                ? List.of("--controllers", group("%s@127.0.0.1:%d:%d"), "--partitions", Integer.toString(PARTITIONS))
                : List.of("--controller", group("http://127.0.0.1:%2$d"));
    }

    private java.io.File output(String id) {
        return directory.resolve(id + ".txt").toFile();
    }

    private String group(String form) {
        return String.join(
                ",",
                ALL.stream()
                        .filter(id -> id.startsWith("c"))
                        .map(id -> form.formatted(id, port(id), port(id) + 1_000))
                        .toList());
    }

    private int port(String id) {
        int number = Integer.parseInt(id.substring(1));
        return id.startsWith("w") ? port + number : port + (number - 1) * 100;
    }

    public String address(String id) {
        return (strict ? "https" : "http") + "://127.0.0.1:" + port(id);
    }

    public int redisPort(String worker) {
        return port(worker) - 1_000;
    }

    /** Whether a node passes the health check of a load balancer. Thread-safe. */
    public boolean isReady(String id) {
        return get(id, "/health").path("ready").asBoolean(false);
    }

    /** Whether {@link #replace} is running for this node. Thread-safe. */
    public boolean isRestarting(String id) {
        return restarting.equals(id);
    }

    /** Shuts a node down gracefully, restarts it from this distribution, and waits until the cluster is healthy. */
    public void replace(String id, Path dist) {
        restarting = id;
        stop(id);
        running.put(id, start(id, dist));
        awaitHealthy();
        restarting = "";
    }

    /** Kills a node if it is running, and starts it from this distribution without waiting. */
    public void restart(String id, Path dist) {
        kill(id);
        running.put(id, start(id, dist));
    }

    /** Shuts a node down gracefully, and returns its data directory. */
    public Path shutDown(String id) {
        stop(id);
        running.remove(id);
        return directory.resolve(id);
    }

    public void kill(String id) {
        Process process = running.remove(id);
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    /** Runs a subcommand that must succeed. Waits out an election, which a busy machine can cause at any time. */
    public void run(String... command) {
        Quorate.Ended done = await("an active controller")
                .atMost(TIMEOUT.multipliedBy(3))
                .until(
                        () -> Quorate.run(Map.of("CONTROLLER", address("c1")), List.of(command)),
                        ended -> !ended.output().contains("No controller is active"));
        assertThat(done.exitCode())
                .as("%s: %s", List.of(command), done.output())
                .isZero();
    }

    private void stop(String id) {
        Process process = Objects.requireNonNull(running.get(id));
        assertThat(process).as("%s was still running", id).matches(Process::isAlive);
        process.destroy();
        try {
            assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .as("%s stops", id)
                    .isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Restarts a node that is expected to exit, and returns its output. */
    public String endOfStart(String id, Path dist) throws IOException {
        stop(id);
        Process process = start(id, dist);
        running.put(id, process);
        await(id + " exits").atMost(TIMEOUT).until(() -> !process.isAlive());
        running.remove(id);
        return printed(id);
    }

    public String printed(String id) throws IOException {
        return Files.readString(output(id).toPath());
    }

    /** Waits until a node has printed the text. */
    public void awaitPrinted(String id, String text) {
        await(id + " prints " + text).atMost(TIMEOUT).until(() -> printed(id).contains(text));
    }

    /** Waits until every running node is ready and every partition has a leader and all its replicas. */
    public void awaitHealthy() {
        await("all nodes are up and every partition is healthy").atMost(TIMEOUT).untilAsserted(() -> {
            for (String id : running.keySet()) {
                assertThat(isReady(id)).as(id).isTrue();
            }
            JsonNode summary = get("c1", "/partitions").path("summary");
            assertThat(summary.path("partitions").asInt(0)).isEqualTo(PARTITIONS);
            assertThat(List.of("underReplicated", "leaderless", "moving"))
                    .as("summary %s", summary)
                    .allMatch(each -> summary.path(each).asInt(-1) == 0);
        });
    }

    /** Waits until the active controller has read new statistics from every worker, whatever their releases. */
    public void awaitStatistics() {
        long startNanos = System.nanoTime();
        await("the statistics of all workers").atMost(TIMEOUT).untilAsserted(() -> {
            long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            assertThat(get("c1", "/ui/api/overview").path("workers"))
                    .hasSize(4)
                    .allMatch(worker -> worker.path("ageMillis").asLong() < waitedMillis);
        });
    }

    /** Returns the cluster's feature level. */
    public int level() {
        return get("c1", "/health").path("clusterLevel").asInt(0);
    }

    public JsonNode get(String id, String target) {
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create(address(id) + target))
                    .timeout(TIMEOUT)
                    .build();
            return MAPPER.readTree(http.send(request, BodyHandlers.ofString()).body());
        } catch (IOException unanswered) {
            return MAPPER.createObjectNode();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        running.values().forEach(Process::destroyForcibly);
        Runtime.getRuntime().removeShutdownHook(atExit);
        http.close();
    }
}
