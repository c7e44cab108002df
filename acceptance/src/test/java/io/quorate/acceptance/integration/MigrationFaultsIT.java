package io.quorate.acceptance.integration;

import static io.quorate.acceptance.integration.Programs.eventually;
import static io.quorate.acceptance.integration.SourceServers.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.cli.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code quorate migrate} with every kind of command, and with failures on each side. */
class MigrationFaultsIT {
    private static final long SEED = Long.getLong("quorate.redis.seed", 1);
    private static final int STEPS = Integer.getInteger("quorate.redis.steps", 150);
    private static final ClusterUnderTest CLUSTER =
            ClusterUnderTest.inOneProcess("migration", "--allow-flush", "yes", "--partitions", "8");
    private static final int TARGET = CLUSTER.redisPort("w3");

    private final Programs programs = new Programs();
    private final int source = PortBlock.free();
    private final Path state = Path.of("").toAbsolutePath().relativize(programs.directory.resolve("quorate-migration"));
    private String from = url(source);
    private int runs;

    @AfterEach
    void reset() throws IOException {
        programs.close();
        call(TARGET, "FLUSHALL; FUNCTION FLUSH");
    }

    @AfterAll
    static void end() {
        CLUSTER.close();
    }

    @Test
    void randomCommandsAndLargeKeysArriveUnchanged() throws Exception {
        server(source, "--repl-diskless-sync no");
        script("""
            for i = 1, 3000 do
              local text = string.rep('x', 200) .. i
              redis.call('RPUSH', 'list', text) redis.call('HSET', 'hash', i, text) redis.call('SADD', 'set', text)
              redis.call('ZADD', 'zset', i / 7, text) redis.call('XADD', 'stream', i, 'f', text)
            end""");
        call(
                source,
                "SETRANGE string 2000000 end; EXPIRE list 9999; HEXPIRE hash 9999 FIELDS 1 7; XGROUP CREATE stream g 0; XREADGROUP GROUP g c COUNT 3 STREAMS stream >; XDEL stream 2");
        follow();
        try (RespConnection client = new RespConnection(source)) {
            client.pipeline(List.of(List.of(
                    "FUNCTION", "LOAD", "#!lua name=kept\nredis.register_function('seven', function() return 7 end)")));
            eventually(() -> assertThat(call(TARGET, "FCALL seven 0")).isEqualTo(":7\r\n"));
            call(source, "FUNCTION DELETE kept; XTRIM stream MAXLEN ~ 2500 LIMIT 300; MOVE zset 15");
            List<Supplier<List<List<String>>>> generators =
                    new ArrayList<>(List.of(new RandomRedisSteps(SEED, 0)::next, new RandomRedisSteps(-SEED, 1)::next));
            Stream.of(CollectionCommands.values())
                    .forEach(type -> generators.add(new RandomCollectionSteps(SEED, type)::next));
            for (int step = 1; step <= STEPS; step++) {
                for (int database = 0; database < generators.size(); database++) {
                    client.call("SELECT " + database);
                    client.pipeline(generators.get(database).get().stream()
                            .filter(command -> !command.getFirst().matches("(?i)FLUSH.*"))
                            .toList());
                }
                if (step % 75 == 0) {
                    assertEqual();
                }
            }
        }
        assertThat(call(TARGET, "FCALL seven 0")).contains("not found");
        assertThat(output()).doesNotContain("new snapshot");
    }

    @Test
    void noChangeIsLostOrRepeatedWhenTheMigrationAndAWorkerFail() throws Exception {
        server(source, "--repl-backlog-size 64mb");
        Process migration = follow();
        String increments = "for i = 1, 10000 do redis.call('INCR', 'n' .. i % 10) end";
        script(increments);
        await().atMost(Programs.TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> call(TARGET, "EXISTS n0").contains("1"));
        migration.destroyForcibly().waitFor();
        migration = follow();
        script(increments);
        CLUSTER.stop("w1");
        assertEqual();
        assertThat(call(TARGET, "GET n3")).contains("\n2000\r");
        CLUSTER.start("w1");

        call(
                source,
                "SELECT 1; HSET session user ada; SADD tags a; HSET fields n 5 other 1; SET lock me; SET gone 1; HPEXPIRE fields 1500 FIELDS 1 n; PEXPIRE session 1500; PEXPIRE tags 1500; PEXPIRE lock 1500; PEXPIRE gone 1500; SET seen 1");
        eventually(() -> assertThat(call(TARGET, "SELECT 1; EXISTS seen")).contains("1"));
        migration.destroyForcibly().waitFor();
        call(
                source,
                "SELECT 1; HSET session page 2; EXPIRE session 999; PERSIST lock; SUNIONSTORE kept tags; HINCRBY fields n 1; HPERSIST fields FIELDS 1 n; INCR gone");
        eventually(() -> assertThat(call(TARGET, "SELECT 1; EXISTS gone")).contains("0"));
        migration = follow();
        assertThat(output()).doesNotContain("new snapshot");

        migrate(0, "cutover --state " + state);
        assertThat(migration.waitFor()).isZero();
        assertEqual();
        assertThat(call(source, "SET late 1")).startsWith("-NOREPLICAS");
        assertThat(call(TARGET, "SELECT 1; SET live 1; EXISTS .quorate-migration{0}positions"))
                .isEqualTo(":0\r\n");
        assertThat(migrate(1, "follow --resync" + arguments())).contains("was cut over");
        assertThat(migrate(1, "follow" + arguments() + "2")).contains("is not empty");
        assertThat(call(TARGET, "SELECT 1; EXISTS live seen")).isEqualTo(":2\r\n");
    }

    @Test
    void aFailedCommandStopsEveryRunAndANewSnapshotSparesForeignKeys() throws Exception {
        server(source, "");
        from += " --db 0:1";
        call(source, "MSET missing 1 type 1 value 1 ttl 1 deleted 1; SELECT 2; SET omitted 1");
        Process migration = follow();
        call(TARGET, "SELECT 1; DEL missing type; SADD type 1; SET value x; EXPIRE ttl 999; SET extra 1");
        assertThat(migrate(5, "compare" + arguments()).lines())
                .contains(
                        "missing\t0\tmissing",
                        "type\t0\ttype",
                        "value\t0\tvalue",
                        "ttl\t0\tttl",
                        "extra\t0\textra",
                        "Compared 5 keys: 5 differences.");

        call(source, "MULTI; INCR before; INCR value; INCR after; EXEC; DEL deleted");
        assertThat(migration.onExit()).succeedsWithin(Programs.TIMEOUT);
        assertThat(List.of(output(), migrate(1, "follow" + arguments())))
                .allMatch(text -> text.contains("stopped at INCR of the key 'value'"));
        assertThat(call(TARGET, "SELECT 1; MGET before after")).isEqualTo("*2\r\n$1\r\n1\r\n$-1\r\n");

        assertThat(migrate(1, "follow --resync" + arguments())).contains("'extra', which the migration did not write");
        assertThat(call(TARGET, "SELECT 1; EXISTS deleted extra")).isEqualTo(":2\r\n");
        call(TARGET, "SELECT 1; DEL extra");
        call(source, "DEBUG CHANGE-REPL-ID");
        migration = follow();
        eventually(() -> assertThat(output()).contains("no longer has the changes"));
        assertEqual();
        assertThat(call(TARGET, "SELECT 2; DBSIZE")).isEqualTo(":0\r\n");

        call(TARGET, "SELECT 1; HSET .quorate-migration{0}positions owner another");
        assertThat(migrate(6, "cutover --timeout 500ms --state " + state)).contains("canceled");
        assertThat(call(source, "SET writable 1")).contains("OK");
        assertThat(migration.onExit()).succeedsWithin(Programs.TIMEOUT);
        assertThat(output()).contains("belongs to another migration");
    }

    @Test
    void aFailoverOfTheSourceNeedsNoSnapshot() throws Exception {
        server(source, "");
        server(source + 1, "--replicaof 127.0.0.1 " + source);
        String rules = Files.readAllLines(Path.of("../docs/migrate-from-redis.md")).stream()
                .filter(line -> line.startsWith("~*"))
                .findFirst()
                .orElseThrow();
        for (int port : List.of(source, source + 1)) {
            call(port, "ACL SETUSER mover on >secret " + rules);
        }
        from = "redis://mover:secret@127.0.0.1:" + source + "," + url(source + 1);
        eventually(() -> assertThat(call(source, "SET ready 1; WAIT 1 100")).isEqualTo(":1\r\n"));
        migrate(0, "check " + from + " " + url(TARGET));
        follow();
        assertThat(call(source, "INCR n; WAIT 2 700")).isEqualTo(":1\r\n");
        call(source, "FAILOVER");
        eventually(() -> assertThat(call(source + 1, "INCR n")).isEqualTo(":2\r\n"));
        call(source + 1, "COPY n copy");
        assertEqual();
        assertThat(output()).doesNotContain("new snapshot");

        call(source + 1, "SET " + "k".repeat(5_000) + " 1");
        eventually(() -> assertThat(output()).contains("stopped at the key", "longer than"));
        assertThat(migrate(5, "check " + from + " " + url(TARGET)))
                .contains("longer than", "is not empty", "2 problems");
    }

    @Test
    void aKeyWhoseSlotMovesIsKept() throws Exception {
        for (int port : List.of(source, source + 1)) {
            server(
                    port,
                    "--cluster-enabled yes --cluster-config-file %d.nodes --cluster-port %d"
                            .formatted(port, port + 100));
        }
        SourceServers.formCluster(List.of(source, source + 1), source + 100);
        assertThat(call(source, "CLUSTER KEYSLOT b")).contains("3300");
        call(source, "INCR b");
        follow();
        String first = call(source, "CLUSTER MYID").lines().toList().getLast();
        String second = call(source + 1, "CLUSTER MYID").lines().toList().getLast();
        call(source + 1, "CLUSTER SETSLOT 3300 IMPORTING " + first);
        call(source, "CLUSTER SETSLOT 3300 MIGRATING " + second + "; MIGRATE 127.0.0.1 " + (source + 1) + " b 0 9000");
        call(source + 1, "CLUSTER SETSLOT 3300 NODE " + second + "; INCR b");
        call(source, "CLUSTER SETSLOT 3300 NODE " + second);
        eventually(() -> assertThat(call(TARGET, "GET b")).contains("\n2\r"));
        assertThat(output()).contains("slots have moved");
    }

    private void server(int port, String options) throws IOException {
        programs.start(
                "server",
                Map.of(),
                Oracle.command(
                        "server",
                        "--bind 127.0.0.1 --port %d --dbfilename %1$d.rdb --enable-debug-command yes --repl-diskless-sync-delay 0 %s"
                                .formatted(port, options)));
        eventually(() -> assertThat(call(port, "PING")).contains("PONG"));
    }

    private void script(String text) throws IOException {
        try (RespConnection client = new RespConnection(source)) {
            assertThat(client.pipeline(List.of(List.of("EVAL", text, "0")))).containsExactly("$-1\r\n");
        }
    }

    private Process follow() throws IOException {
        Process process =
                programs.start("follow-" + ++runs, Map.of(), Programs.words("quorate migrate follow" + sides()));
        await().atMost(Programs.TIMEOUT).until(() -> !process.isAlive() || output().contains("in sync"));
        assertThat(output()).contains("in sync");
        return process;
    }

    private String output() {
        return programs.printed("follow-" + runs);
    }

    private void assertEqual() {
        assertThat(migrate(0, "compare" + arguments())).contains("no differences");
    }

    private String sides() {
        return " " + from + " " + url(CLUSTER.redisPort("w1")) + "," + url(CLUSTER.redisPort("w2"));
    }

    private String arguments() {
        return sides() + " --state " + state;
    }

    /** Runs a subcommand in this process, which saves the start of a JVM. */
    private String migrate(int exitCode, String arguments) {
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed);
        CompletableFuture<Integer> run = CompletableFuture.supplyAsync(
                () -> Main.commandLine().setOut(out).setErr(out).execute(("migrate " + arguments).split(" ")),
                Thread.ofPlatform().daemon()::start);
        Supplier<String> outputs = () -> printed + (runs > 0 ? output() : "");
        assertThat(run).as(outputs).succeedsWithin(Programs.TIMEOUT).as(outputs).isEqualTo(exitCode);
        return printed.toString();
    }

    private static String url(int port) {
        return "redis://127.0.0.1:" + port;
    }
}
