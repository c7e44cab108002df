package io.quorate.acceptance.integration;

import static io.quorate.acceptance.integration.Programs.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.NetworkLock;
import io.quorate.acceptance.cluster.Prerequisites;
import io.quorate.acceptance.harness.SystemCommand;
import io.quorate.acceptance.redis.ExternalPrograms;
import io.quorate.acceptance.torture.machine.Namespaces;
import io.quorate.acceptance.torture.machine.RunTag;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Jedis;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the commands of the tutorial, a takeover and a restore in Bash, on machines that are network namespaces. */
class ServeManualIT {
    private static final Logger LOG = LoggerFactory.getLogger(ServeManualIT.class);
    private static final List<String> MACHINES = List.of("m1", "m2", "m3");
    private static final String PASSWORD = "a-password";
    private static final int KEYS = 2_000;
    private static final String GROWN = "Survives the failure of any one node";

    private final Programs programs = new Programs();
    private NetworkLock lock;
    private Namespaces network;
    private int runs;

    @BeforeEach
    void createMachines() throws IOException {
        Prerequisites.require(SystemCommand.isRoot(), "Network namespaces need root.");
        lock = NetworkLock.toChangeInterfaces();
        network = Namespaces.create(RunTag.ofThisProcess(), MACHINES);
        install("quorate", Programs.QUORATE);
    }

    @AfterEach
    void removeMachines() {
        programs.close();
        if (network != null) {
            network.close();
            lock.close();
        }
    }

    @Test
    void theTutorialGoesFromOneNodeToThreeAndTheFirstReturnsWithoutItsDisk() throws Exception {
        List<String> blocks = blocks("tutorial.md", 8);
        Process first = serve("m1", "first", blocks.get(0));
        check(blocks.get(1));
        serve("m1", "second", blocks.get(2));
        serve("m1", "third", blocks.get(3));
        eventually(() -> check(blocks.get(4)));
        check(blocks.get(5));
        check(blocks.get(6));
        assertThat(first.onExit()).succeedsWithin(Programs.TIMEOUT);
        eventually(() -> check(blocks.get(7)));

        run("m1", "rm -r quorate-data/node");
        serve("m1", "emptied", blocks.get(0));

        assertThat(run("m1", "redis-cli --raw lrange jobs 0 -1")).isEqualTo("first\nsecond\nthird\n");
        eventually(() -> check(blocks.get(4)));
    }

    @Test
    void aValkeyUnderLoadBecomesThreeNodesAndTheFirstIsKilled() throws Exception {
        List<String> blocks = blocks("redis-server.md", 4);
        startValkey();
        Process application = startApplication();
        awaitMoreJobs();

        List<String> takeover = blocks.get(0).strip().lines().map(String::strip).toList();
        run("m1", takeover.getFirst());
        eventually(() -> assertThat(programs.printed("valkey")).contains("bye bye"));
        Process first = serve("m1", "first", takeover.getLast());
        run("m1", blocks.get(1));
        awaitMoreJobs();
        int before = progress().size();
        serve("m2", "second", "cd m2 && exec " + blocks.get(2).strip());
        serve("m3", "third", "cd m3 && exec " + blocks.get(2).strip());
        eventually(() -> assertThat(run("m2", blocks.get(3))).contains(GROWN));
        awaitMoreJobs();

        List<JsonNode> joins = progress().subList(before - 1, progress().size());
        assertThat(joins.getLast().path("errors")).isEqualTo(joins.getFirst().path("errors"));
        LOG.warn(
                "The longest wait during the joins was {} ms",
                joins.stream()
                        .skip(1)
                        .mapToDouble(each -> each.path("slowestAddMillis").asDouble())
                        .max()
                        .orElseThrow());

        eventually(() -> assertThat(run("m2", blocks.get(3).replace("status", "database list")))
                .doesNotContain("?"));

        first.destroyForcibly().waitFor();
        awaitMoreJobs();
        Files.createFile(programs.directory.resolve("stop"));
        assertThat(application.onExit()).succeedsWithin(Programs.TIMEOUT);
        LOG.warn("{}", events("result"));
        assertThat(events("result").getFirst().path("lost").asInt(-1)).isZero();
        try (Jedis redis = connect("m3")) {
            assertThat(redis.mget(IntStream.range(0, KEYS)
                            .mapToObj(key -> "key:" + key)
                            .toArray(String[]::new)))
                    .containsOnly("value");
        }
    }

    @Test
    void aKeyThatARedisClientHasDeletedIsRestored() throws Exception {
        List<String> blocks = blocks("backup.md", 8);
        serve("m1", "node", "quorate serve");
        run("m1", blocks.get(0));
        run("m1", blocks.get(1));

        List<String> versions = run("m1", blocks.get(2))
                .lines()
                .filter(line -> line.matches("\\d{4}-.*"))
                .toList();
        assertThat(versions).hasSize(2);
        assertThat(versions.getFirst()).endsWith("Ada");
        assertThat(versions.getLast()).contains("deleted");
        Instant before = Instant.parse(versions.getLast().split(" ", 2)[0]).minusSeconds(1);

        assertThat(run("m1", blocks.get(3).replaceFirst("--at \\S+", "--at " + before)))
                .endsWith("Ada\n");
    }

    /** Half of the keys are in the base of the append-only files, and half in their later writes. */
    private void startValkey() throws IOException {
        Files.createDirectory(programs.directory.resolve("valkey"));
        for (String machine : List.of("m2", "m3")) {
            Path home = Files.createDirectory(programs.directory.resolve(machine));
            Files.createSymbolicLink(home.resolve("secret"), programs.directory.resolve("secret"));
        }
        Files.writeString(
                programs.directory.resolve("redis.conf"),
                "requirepass %s\nappendonly yes\ndir %s/valkey\n".formatted(PASSWORD, programs.directory));
        programs.start("valkey", Map.of("LC_ALL", "C"), network.inside("m1", Oracle.command("server", "redis.conf")));
        eventually(() -> assertThat(programs.printed("valkey")).contains("Ready to accept"));
        try (Jedis redis = connect("m1")) {
            IntStream.range(0, KEYS / 2).forEach(key -> redis.set("key:" + key, "value"));
            redis.bgrewriteaof();
            eventually(() -> assertThat(programs.printed("valkey")).contains("rewrite finished successfully"));
            IntStream.range(KEYS / 2, KEYS).forEach(key -> redis.set("key:" + key, "value"));
        }
    }

    /** Both of its connections start at the first machine, and move on when they reconnect. */
    private Process startApplication() throws Exception {
        List<String> servers =
                List.of("m1", "m1", "m2", "m3").stream().map(network::host).toList();
        String options = JsonMapper.shared()
                .writeValueAsString(Map.of(
                        "hosts",
                        servers,
                        "ports",
                        List.of(6_379),
                        "password",
                        PASSWORD,
                        "perSecond",
                        200,
                        "socketTimeout",
                        30_000));
        ProcessBuilder program = ExternalPrograms.program("bullmq-load.cjs", List.of(options));
        return programs.start("application", program.environment(), program.command());
    }

    private void awaitMoreJobs() {
        eventually(() -> assertThat(progress()).isNotEmpty());
        int before = progress().getLast().path("acknowledged").asInt();
        eventually(() ->
                assertThat(progress().getLast().path("acknowledged").asInt()).isGreaterThan(before + 300));
    }

    private List<JsonNode> progress() {
        return events("progress");
    }

    private List<JsonNode> events(String name) {
        return programs.printed("application")
                .lines()
                .filter(line -> line.startsWith(name + " ") && line.endsWith("}"))
                .map(line -> JsonMapper.shared().readTree(line.substring(name.length())))
                .toList();
    }

    private Jedis connect(String machine) {
        Jedis redis = new Jedis(network.host(machine), 6_379, (int) Programs.TIMEOUT.toMillis());
        redis.auth(PASSWORD);
        return redis;
    }

    private static List<String> blocks(String page, int count) throws IOException {
        List<String> blocks = Pattern.compile("(?s)```bash\n(.*?)```")
                .matcher(Files.readString(Path.of("../docs", page)))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(blocks).hasSize(count);
        return blocks;
    }

    private Process serve(String machine, String name, String command) throws IOException {
        Process process = shell(machine, name, command.contains("exec ") ? command : "exec " + command.strip());
        eventually(() -> assertThat(programs.printed(name).lines()).contains("ready"));
        return process;
    }

    /** Runs a block of the tutorial, whose comments are lines of its output. */
    private void check(String block) throws IOException {
        String output = run("m1", block.replace("redis-cli -p", "redis-cli --no-raw -p"));
        block.lines()
                .filter(line -> line.startsWith("# "))
                .forEach(line -> assertThat(output).contains(line.substring(2)));
    }

    private String run(String machine, String script) throws IOException {
        String name = "command-" + runs++;
        Process process = shell(machine, name, script);
        assertThat(process.onExit()).succeedsWithin(Programs.TIMEOUT);
        return programs.printed(name);
    }

    private Process shell(String machine, String name, String script) throws IOException {
        Map<String, String> environment = Map.of("PATH", programs.directory + ":" + System.getenv("PATH"));
        String local = script.replace("10.0.0.1", network.host("m1"))
                .replace("/var/lib/redis", programs.directory + "/valkey")
                .replace("$PASSWORD", PASSWORD);
        return programs.start(name, environment, network.inside(machine, List.of("bash", "-ec", local)));
    }

    private void install(String name, String program) throws IOException {
        Files.createSymbolicLink(programs.directory.resolve(name), Path.of(program));
    }
}
