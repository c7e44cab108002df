package io.quorate.acceptance.integration;

import static io.quorate.acceptance.integration.Programs.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.redis.ExternalPrograms;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the commands of the migration page in Bash, under BullMQ load, and changes only their ports. {@code
 * -Dquorate.migration.keys} sets the size.
 *
 * <p>The two migrations use different databases, so they share one cluster, of {@code up} with the profile in place of three nodes, and in a small run few partitions. A large run has separate processes, so that a worker can be killed.
 */
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class MigrationManualIT {
    private static final Logger LOG = LoggerFactory.getLogger(MigrationManualIT.class);
    private static final int KEYS = Integer.getInteger("quorate.migration.keys", 2_000);
    private static final boolean IS_LARGE = KEYS >= 100_000;
    private static final int PAGE_KEYS = 1_000;
    private static final Duration TIMEOUT = Programs.TIMEOUT.plusMillis(KEYS);
    private static final List<Integer> SENTINELS = List.of(26_379, 26_380, 26_381);
    private static final List<Integer> SENTINEL_PORTS = List.of(27_001, 27_002, 27_003);
    private static final List<Integer> CLUSTER_PORTS = List.of(28_001, 28_002, 28_003);

    /** The commands that create each kind of key, whose number replaces #. */
    private static final List<String> KINDS = """
            SET key:# value-#
            SET key:# # EX 86400
            HSET key:# name user-# visits #
            RPUSH key:# a b # a
            SADD key:# 1 2 #
            ZADD key:# 1.5 a # b;EXPIRE key:# 86400
            XADD key:# 1-# f v;XGROUP CREATE key:# g 0;XREADGROUP GROUP g c STREAMS key:# >
            PFADD key:# a b #
            SETBIT key:# 100 1
            GEOADD key:# 13.36 38.11 place-#
            HSET key:# a 1 b #;HEXPIRE key:# 86400 FIELDS 1 b""".lines().toList();

    private final Programs quorate = new Programs();
    private final int firstPort = PortBlock.free();
    private final List<String> blocks;
    private Programs programs = quorate;
    private String variables = "";

    /** The server that receives the changes of the sorted set, or 0. */
    private volatile int scoring;

    MigrationManualIT() throws IOException {
        blocks = Pattern.compile("(?s)```bash\n(.*?)```")
                .matcher(Files.readString(Path.of("../docs/migrate-from-redis.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(blocks).hasSize(11);
    }

    @BeforeAll
    void startQuorate() throws IOException {
        install("quorate", List.of(Programs.QUORATE, "\"$@\""));
        start(
                "up",
                "quorate up --port 8100 --redis-profile --redis-port 6479 --sentinel-port 27001 --partitioner crc16"
                        + " --cluster-port 28001" + (IS_LARGE ? " --processes" : " --partitions 8"));
    }

    @AfterAll
    void stopQuorate() {
        quorate.close();
    }

    @BeforeEach
    void installPrograms() throws IOException {
        programs = new Programs();
        install("quorate", List.of(Programs.QUORATE, "\"$@\""));
        install("valkey-cli", Oracle.command("cli", "-e \"$@\""));
        install("valkey-server", Oracle.command("server", "\"$@\" --bind 127.0.0.1 --enable-debug-command yes"));
    }

    @AfterEach
    void end() {
        programs.close();
    }

    @Test
    @Order(1)
    void fromSentinelAndBack() throws Exception {
        variables = blocks.get(0);
        server(6_379, "");
        server(6_380, "--replicaof 127.0.0.1 6379");
        for (int sentinel : SENTINELS) {
            Files.writeString(
                    programs.directory.resolve(port(sentinel) + ".conf"),
                    "sentinel monitor mymaster 127.0.0.1 " + port(6_379) + " 2\n");
            start("sentinel", "valkey-server %d.conf --sentinel --port %1$d".formatted(sentinel));
            eventually(() -> assertThat(call(sentinel, "PING")).contains("PONG"));
        }
        script("for i = 1, " + KEYS / 5 + " do redis.call('ZADD', 'scores', 0, 'player-' .. i) end");
        scoring = 6_379;
        FutureTask<Long> player = new FutureTask<>(this::play);
        Thread.ofPlatform().daemon().start(player);
        migrate("sentinel", SENTINELS, List.of(6_379), SENTINEL_PORTS);
        List<String> digests = digests(6_379);
        call(
                6_379,
                "CONFIG SET min-replicas-to-write 0; FLUSHALL; SET outdated 1; CONFIG SET min-replicas-to-write 1000");
        migrateBack("sentinel", SENTINELS, SENTINEL_PORTS, true);
        scoring = 0;
        long points = player.get();

        assertThat(digests(6_379).equals(digests))
                .as("Valkey's own digests are equal")
                .isTrue();
        String total = script(
                "local all, sum = redis.call('ZRANGE', 'scores', 0, -1, 'WITHSCORES'), 0 for i = 2, #all, 2 do sum = sum + all[i] end return sum");
        LOG.warn("{} changes of the sorted set", points);
        assertThat(total).isEqualTo(":" + points + "\r\n");
    }

    /** Keeps changing a large sorted set, at a server that does not fail. */
    private long play() throws IOException {
        long points = 0;
        Random random = new Random(1);
        for (int server = scoring; server > 0; server = scoring) {
            try (RedisConnection client = new RedisConnection(
                    new Socket(), new InetSocketAddress(InetAddress.getLoopbackAddress(), port(server)), TIMEOUT)) {
                while (server == scoring) {
                    points += client.callRaw("ZINCRBY scores 1 player-" + (1 + random.nextInt(KEYS / 5)))
                                    .startsWith("$")
                            ? 1
                            : 0;
                    LockSupport.parkNanos(IS_LARGE ? 2_000_000 : 20_000_000);
                }
            }
        }
        return points;
    }

    /** Returns the number of the worker that leads database 0. */
    private int master() throws IOException {
        String address = call(27_001, "SENTINEL get-master-addr-by-name mymaster");
        return Integer.parseInt(address.lines().toList().getLast()) - port(7_001) + 1;
    }

    private int survivor() throws IOException {
        return master() == 3 ? 7_002 : 7_003;
    }

    private String script(String text) throws IOException {
        try (RedisConnection client = new RedisConnection(port(6_379))) {
            return client.pipeline(List.of(List.of("EVAL", text, "0"))).getFirst();
        }
    }

    private void migrateBack(String mode, List<Integer> addresses, List<Integer> workers, boolean hasFaults)
            throws Exception {
        Process application = application("returned", mode, workers);
        run("unblock", blocks.get(5));
        Process follow = follow("reverse", blocks.get(6));
        if (hasFaults) {
            follow.destroyForcibly().waitFor();
            follow = follow("resumed", blocks.get(6));
            int master = master();
            String worker = "w" + (7_000 + master == scoring ? 1 : master);
            quorate.run(Programs.words("quorate " + (IS_LARGE ? "kill " : "stop ") + worker));
            quorate.run(Programs.words("quorate start " + worker));
        }
        run("compare-back", blocks.get(7));
        run("cutover-back", blocks.get(8));
        scoring = scoring == 0 ? 0 : 6_379;
        switchTo("returned", addresses);
        stop("returned", application, 10_000);
        String last = hasFaults ? "resumed" : "reverse";
        awaitSuccess(last, follow);
        programs.printed(last).lines().filter(line -> line.contains("again")).forEach(LOG::warn);
        run("allow", blocks.get(9));
    }

    private Process follow(String name, String block) throws IOException {
        long startNanos = System.nanoTime();
        Process follow = start(name, block);
        await().atMost(TIMEOUT)
                .until(() -> !follow.isAlive() || programs.printed(name).contains("in sync"));
        assertThat(programs.printed(name)).contains("in sync").doesNotContain("new snapshot");
        LOG.warn("{}, {} ms", name, (System.nanoTime() - startNanos) / 1_000_000);
        return follow;
    }

    @Test
    @Order(2)
    void fromAClusterOfThreeShards() throws Exception {
        variables = blocks.get(10);
        List<Integer> shards = List.of(6_379, 6_380, 6_381);
        for (int shard : shards) {
            server(
                    shard,
                    "--cluster-enabled yes --cluster-config-file %d.nodes --cluster-port %d"
                            .formatted(shard, shard + 20_000));
        }
        SourceServers.formCluster(shards.stream().map(this::port).toList(), port(26_379));
        migrate("cluster", shards, shards, CLUSTER_PORTS);
        variables += "\nSOURCE=\"$SOURCE --db 0:16\"\n";
        migrateBack("cluster", shards, CLUSTER_PORTS, false);
    }

    private void migrate(String mode, List<Integer> addresses, List<Integer> primaries, List<Integer> workers)
            throws Exception {
        for (int primary : primaries) {
            // A shard rejects the keys of the others.
            forEachKey(primary, key -> KINDS.get(key % KINDS.size()));
        }
        eventually(() -> assertThat(quorate.printed("up").lines()).contains("ready"));
        Process application = application("application", mode, addresses);
        run("check", blocks.get(1));

        long startNanos = System.nanoTime();
        Process killed = start("killed", blocks.get(2));
        // Keys are in a random order in a snapshot, so this is about the middle of it.
        String sample = IntStream.range(0, 100).mapToObj(key -> "key:" + key).collect(Collectors.joining(" "));
        String count = "SELECT " + (mode.equals("cluster") ? 16 : 0) + "; EXISTS " + sample;
        await().atMost(TIMEOUT)
                .until(() -> !killed.isAlive() || call(7_003, count).matches(":([5-9].|100)\r\n"));
        assertThat(killed.isAlive()).as(programs.printed("killed")).isTrue();
        killed.destroyForcibly().waitFor();
        Process follow = follow("follow", blocks.get(2));
        LOG.warn("both runs of follow, {} ms", (System.nanoTime() - startNanos) / 1_000_000);

        run("compare", blocks.get(3));
        run("cutover", blocks.get(4));
        scoring = scoring == 0 ? 0 : survivor();
        switchTo("application", workers);
        stop("application", application, 5_000);
        awaitSuccess("follow", follow);
    }

    private List<String> digests(int server) throws IOException {
        List<String> digests = forEachKey(server, _ -> "DEBUG DIGEST-VALUE key:#");
        assertThat(digests.stream()
                        .filter(reply -> !reply.startsWith("*1") || reply.contains("0".repeat(40)))
                        .count())
                .as("missing keys")
                .isZero();
        return digests;
    }

    private List<String> forEachKey(int server, IntFunction<String> commands) throws IOException {
        List<String> replies = new ArrayList<>();
        try (RedisConnection connection = new RedisConnection(port(server))) {
            for (int first = 0; first < KEYS; first += PAGE_KEYS) {
                replies.addAll(connection.pipeline(IntStream.range(first, Math.min(KEYS, first + PAGE_KEYS))
                        .boxed()
                        .flatMap(key -> Stream.of(
                                commands.apply(key).replace("#", key.toString()).split(";")))
                        .map(line -> List.of(line.split(" ")))
                        .toList()));
            }
        }
        return replies;
    }

    private Process application(String name, String mode, List<Integer> addresses) throws Exception {
        ProcessBuilder program = ExternalPrograms.program("bullmq-migration.cjs", List.of(mode, IS_LARGE ? "5" : "25"));
        configure(addresses);
        Process process = programs.start(name, program.environment(), program.command());
        eventually(() -> assertThat(programs.printed(name)).contains("writing to"));
        return process;
    }

    private void configure(List<Integer> addresses) throws IOException {
        Files.writeString(
                programs.directory.resolve("ports"),
                addresses.stream().map(each -> "" + port(each)).collect(Collectors.joining(" ")));
    }

    private void switchTo(String name, List<Integer> addresses) throws IOException {
        configure(addresses);
        eventually(() -> assertThat(programs.printed(name)).contains("writing to " + port(addresses.getFirst())));
    }

    private void stop(String name, Process application, int maxPauseMillis) throws IOException {
        Files.writeString(programs.directory.resolve("ports"), "stop");
        String result = awaitSuccess(name, application);
        LOG.warn(result);
        assertThat(Integer.parseInt(result.replaceAll(".* (\\d+) ms", "$1")))
                .as(result)
                .isLessThan(maxPauseMillis);
    }

    private void server(int port, String options) throws IOException {
        start(
                "server",
                "valkey-server --port %d --dbfilename %1$d.rdb --save '' --repl-diskless-sync-delay 0 %s"
                        .formatted(port, options));
        eventually(() -> assertThat(call(port, "PING")).contains("PONG"));
    }

    /** Runs a block, whose comment is the last line of its output, except for the numbers. */
    private void run(String name, String block) throws IOException {
        long startNanos = System.nanoTime();
        String last = awaitSuccess(name, shell(name, block));
        LOG.warn("{}, {} ms: {}", name, (System.nanoTime() - startNanos) / 1_000_000, last);
        block.lines()
                .filter(line -> line.startsWith("# "))
                .forEach(line ->
                        assertThat("# " + last.replaceAll("[\\d,]", "")).isEqualTo(line.replaceAll("[\\d,]", "")));
    }

    private String awaitSuccess(String name, Process process) {
        assertThat(process.onExit()).as(() -> programs.printed(name)).succeedsWithin(TIMEOUT);
        assertThat(process.exitValue()).as(() -> programs.printed(name)).isZero();
        return programs.printed(name).lines().toList().getLast();
    }

    private Process start(String name, String command) throws IOException {
        return shell(name, "exec " + command);
    }

    private Process shell(String name, String script) throws IOException {
        Map<String, String> environment =
                new HashMap<>(Map.of("PATH", programs.directory + ":" + System.getenv("PATH")));
        if (IS_LARGE) {
            environment.put("QUORATE_JAVA_OPTS", "");
        }
        String moved = Pattern.compile("\\b\\d{4,5}\\b")
                .matcher(variables + script)
                .replaceAll(number -> "" + port(Integer.parseInt(number.group())));
        return programs.start(name, environment, List.of("bash", "-ec", moved));
    }

    /** Maps a port of the page to a free one. */
    private int port(int documented) {
        return firstPort
                + switch (documented) {
                    case 6_379, 6_380, 6_381 -> documented - 6_379 + 200;
                    case 26_379, 26_380, 26_381 -> documented - 26_379 + 204;
                    case 27_001, 27_002, 27_003 -> documented - 27_001 + 101;
                    case 28_001, 28_002, 28_003 -> documented - 28_001 + 105;
                    case 7_001, 7_002, 7_003 -> documented - 8_000;
                    case 6_479 -> -999;
                    case 6_579 -> -998;
                    case 8_100 -> 0;
                    default -> throw new IllegalArgumentException("unknown port " + documented);
                };
    }

    private String call(int server, String command) throws IOException {
        return SourceServers.call(port(server), command);
    }

    private void install(String name, List<String> command) throws IOException {
        Path script = Files.writeString(
                programs.directory.resolve(name), "#!/bin/sh\nexec " + String.join(" ", command) + "\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
    }
}
