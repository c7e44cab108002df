package io.quorate.acceptance.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.Prerequisites;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.harness.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Both images, read-only and as their users, with the Dockerfile's variables, entry points and health check. */
@SuppressWarnings("NullAway.Init")
class ImageIT {
    private static final String PASSWORD = "correct-horse-battery";
    private static final String PING = "redis-cli ping | grep PONG";
    private static final String VALKEY_DATA = "redis-cli get greeting && valkey-cli lrange jobs 0 -1";
    private static final String SCHED_BATCH = "3";

    @TempDir
    static Path stages;

    private final Path directory = Quorate.freshDirectory("image");
    private final Map<String, Container> running = new ConcurrentHashMap<>();
    private ContainerNetwork network;
    private Image image;
    private JsonNode services;

    @BeforeAll
    static void build() throws IOException {
        Prerequisites.require(SystemCommand.isRoot(), "Containers need root.");
        Image.runBuildStages(stages);
    }

    @BeforeEach
    void createNetwork() throws IOException {
        network = new ContainerNetwork(directory);
    }

    @AfterEach
    void removeContainers() {
        running.values().forEach(Container::close);
        network.close();
    }

    @Test
    void theDefaultImageRunsAControllerAndAWorker() throws IOException {
        image = Image.assemble(stages, Optional.empty());
        JsonNode compose = composeServices("compose.yaml");
        assertThat(compose.findValues("ports").stream().flatMap(JsonNode::valueStream))
                .isNotEmpty()
                .allMatch(port -> port.asString().startsWith("127.0.0.1:"));
        Container controller = run(
                "controller",
                volume("controller"),
                Optional.empty(),
                environment(compose, "controller", Map.of("WORKERS", "1", "REPLICAS", "1", "WRITE_QUORUM", "1")));
        Container worker = run(
                "worker1", volume("worker1"), Optional.empty(), environment(compose, "worker1", Map.of()), "worker");

        for (Container each : List.of(controller, worker)) {
            assertRunsTuned(each.awaitHealthy(image.healthCheck()), 10001);
        }
        worker.awaitOutput("quorate put greeting hello && echo written", "written");
        assertThat(controller.exec("quorate get greeting").output()).isEqualTo("hello");
        assertThat(worker.exec("PORT=8002; " + image.healthCheck()).exitCode()).isOne();
        assertThat(stop("worker1")).isZero();
        assertThat(stop("controller")).isZero();
    }

    /** Each start has another form of the command. */
    @Test
    void theRedisImageTakesOverAVolumeGrowsAndSurvivesNewAddresses() throws IOException {
        image = Image.assemble(stages, Optional.of("redis"));
        Path first = volumeOfValkey();
        takeOver(first);

        services = composeServices("compose.redis.yaml");
        node(
                "node1",
                first,
                Optional.empty(),
                services.at("/node1/command").asString().split(" ", -1));
        Path second = node("node2", volume("node2"), Optional.empty()).volume();
        Path third =
                node("node3", volume("node3"), Optional.empty(), "--save", "").volume();
        awaitRedundancy();

        try (Writer writer = new Writer(this::addresses, PASSWORD)) {
            writer.awaitProgress();
            assertThat(stop("node2")).isZero();
            Files.writeString(second.resolve("redis.conf"), "timeout 300\n");
            Container withFile = node("node2", second, Optional.empty(), "/data/redis.conf");
            awaitRedundancy();
            assertThat(withFile.exec("redis-cli config get timeout").output()).endsWith("300");

            failOver("node3", writer);
            node("node3", third, Optional.empty(), "sh", "-c", "redis-server --appendonly yes");
            awaitRedundancy();

            failOver("node1", writer);
            Container empty = node("node1", volume("empty"), Optional.of("54321:0"), "valkey-server");
            awaitRedundancy();
            assertRunsTuned(empty, 54321);

            failOver("node2", writer);
            writer.verify(empty.address());
            assertThat(empty.exec(VALKEY_DATA).lines()).containsExactly("hello", "a", "b");
            assertThat(stop("node3")).as("SIGTERM reaches the child of 'sh -c'").isZero();
        }
    }

    /** A Compose file of Valkey, in which only the image's name has changed. */
    private void takeOver(Path volume) throws IOException {
        // Kubernetes sets the first for a service named "redis". The second makes the growth quicker.
        Map<String, String> variables = Map.of("REDIS_PORT", "tcp://redis:6379", "QUORATE_PARTITIONS", "8");
        Container open = run("redis", volume, Optional.empty(), variables, "redis-server", "--appendonly", "yes");

        assertRunsTuned(open.awaitHealthy(PING), 999);
        assertThat(open.exec(VALKEY_DATA).lines()).containsExactly("hello", "a", "b");
        assertThat(open.exec("valkey-cli -h redis ping").output())
                .as("protected mode is off")
                .isEqualTo("PONG");
        for (String port : List.of("8000", "8001", "9000", "9001", "26379")) {
            assertThat(open.exec("valkey-cli -h redis -p " + port + " ping").output())
                    .contains("Connection refused");
        }
        assertThat(open.exec("test -s /usr/share/doc/redis-tools/copyright && bash -c 'quorate status'")
                        .output())
                .contains("Survives restarts");
        assertThat(stop("redis")).isZero();

        Map<String, String> flags = Map.of("VALKEY_EXTRA_FLAGS", "--requirepass " + PASSWORD);
        Container closed = run("redis", volume, Optional.empty(), flags, "valkey-server", "--appendonly", "yes")
                .awaitHealthy("VALKEYCLI_AUTH=" + PASSWORD + " valkey-cli ping | grep PONG");
        assertThat(closed.exec("redis-cli get greeting").output()).startsWith("NOAUTH");
        assertThat(stop("redis")).isZero();
    }

    /** Its append-only files have the owner of the Alpine variant, and one has that of a container that ran as root. */
    private Path volumeOfValkey() throws IOException {
        Path volume = Files.createDirectory(directory.resolve("valkey"));
        String script = """
            umask 077
            "$0" --port 0 --unixsocket socket --appendonly yes &
            until redis-cli -s socket ping | grep PONG; do sleep 0.05; done
            printf 'set greeting hello\\nrpush jobs a b\\nshutdown\\n' | redis-cli -s socket
            wait
            chown -R 999:1000 . && chown 0:0 appendonlydir/*.incr.aof
            """;
        ProcessBuilder builder = new ProcessBuilder(
                        "sh", "-ec", script, Prerequisites.program("VALKEY_HOME", "Valkey 9.1", "valkey-server"))
                .directory(volume.toFile());
        try (ChildProcess valkey = new ChildProcess("valkey", builder, directory.resolve("valkey.txt"))) {
            valkey.awaitSuccess(Duration.ofMinutes(1));
        }
        return volume;
    }

    private static JsonNode composeServices(String file) throws IOException {
        String secret = Quorate.run(Map.of(), List.of("secret")).lines().getFirst();
        Object compose = new Yaml()
                .load(Files.readString(Path.of("..", file))
                        .replace("${SECRET:?}", secret)
                        .replace("${PASSWORD:?}", PASSWORD));
        return new JsonMapper().valueToTree(compose).path("services");
    }

    /** Starts a service of the manual's Compose file. */
    private Container node(String name, Path volume, Optional<String> user, String... command) throws IOException {
        return run(name, volume, user, environment(services, name, Map.of()), command);
    }

    private static Map<String, String> environment(JsonNode services, String name, Map<String, String> overrides) {
        Map<String, String> environment = new HashMap<>(overrides);
        services.path(name)
                .path("environment")
                .forEachEntry((key, value) -> environment.putIfAbsent(key, value.asString()));
        return environment;
    }

    private Container run(
            String name, Path volume, Optional<String> user, Map<String, String> environment, String... command)
            throws IOException {
        Container container =
                new Container(image, network, new Container.Options(name, volume, user, environment, List.of(command)));
        running.put(name, container);
        return container;
    }

    private Path volume(String name) {
        return image.createVolume(directory.resolve(name));
    }

    private List<String> addresses() {
        return running.values().stream().map(Container::address).toList();
    }

    private Container remove(String name) {
        return Optional.ofNullable(running.remove(name)).orElseThrow();
    }

    private int stop(String name) throws IOException {
        try (Container container = remove(name)) {
            return container.stop();
        }
    }

    private void failOver(String name, Writer writer) throws IOException {
        remove(name).kill();
        writer.awaitProgress();
    }

    private void awaitRedundancy() {
        running.forEach((name, each) -> each.awaitHealthy(
                services.at("/" + name + "/healthcheck/test/1").asString()));
        Container any = running.values().iterator().next();
        any.awaitOutput("quorate status", "3 of 3 workers up", "all healthy", "Survives the failure of any one node");
    }

    private static void assertRunsTuned(Container container, int user) {
        assertThat(container.proc("status")).contains("Name:\tjava\n", "Uid:\t%1$d\t%1$d\t%1$d".formatted(user));
        assertThat(container.proc("maps").lines()).anyMatch(line -> line.endsWith("/lib/quorate.aot"));
        assertThat(container.proc("stat").split(" ", -1)[40])
                .as("the scheduling class")
                .isEqualTo(SCHED_BATCH);
        assertThat(container.exec("touch /tmp/file").output()).contains("Read-only file system");
    }
}
