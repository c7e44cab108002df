package io.quorate.acceptance.integration;

import static io.quorate.acceptance.integration.Programs.eventually;
import static io.quorate.acceptance.integration.SourceServers.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.PortBlock;
import io.quorate.acceptance.harness.RedisConnection;
import io.quorate.acceptance.integration.SourceServers.Release;
import io.quorate.api.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code quorate migrate} from each kind of source, with every kind of command, and with failures on each side. */
@Tag("extended")
class MigrationFaultsIT {
    private static final long SEED = Long.getLong("quorate.redis.seed", 1);
    private static final int STEPS = Integer.getInteger("quorate.redis.steps", 150);
    private static final ClusterUnderTest CLUSTER =
            ClusterUnderTest.inOneProcess("migration", "--allow-flush", "yes", "--partitions", "8");
    private static final int TARGET = CLUSTER.redisPort("w3");
    private static final String LIBRARY = "#!lua name=kept\nredis.register_function('seven', function() return 7 end)";

    private final Programs programs = new Programs();
    private final int source = PortBlock.free();
    private final Path state = Path.of("").toAbsolutePath().relativize(programs.directory.resolve("quorate-migration"));
    private String from = url(source);
    private Supplier<String> output = () -> "";
    private int runs;

    /** A migration that still runs ends when it finds its databases flushed. */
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
            end\
            """);
        call(
                source,
                "SETRANGE string 2000000 end; EXPIRE list 9999; HEXPIRE hash 9999 FIELDS 1 7; XGROUP CREATE stream g 0; XREADGROUP GROUP g c COUNT 3 STREAMS stream >; XDEL stream 2");
        follow();
        send("FUNCTION", "LOAD", LIBRARY);
        eventually(() -> assertThat(call(TARGET, "FCALL seven 0")).isEqualTo(":7\r\n"));
        call(source, "FUNCTION DELETE kept; XTRIM stream MAXLEN ~ 2500 LIMIT 300; MOVE zset 15");
        try (RedisConnection client = new RedisConnection(source)) {
            List<Supplier<List<List<String>>>> generators =
                    new ArrayList<>(List.of(new RandomRedisSteps(SEED, 0)::next, new RandomRedisSteps(-SEED, 1)::next));
            Stream.of(CollectionCommands.values())
                    .forEach(type -> generators.add(new RandomCollectionSteps(SEED, type)::next));
            for (int step = 1; step <= STEPS; step++) {
                for (int database = 0; database < generators.size(); database++) {
                    client.callRaw("SELECT " + database);
                    client.pipeline(generators.get(database).get().stream()
                            .filter(command -> !command.getFirst().matches("(?i)FLUSH.*"))
                            .toList());
                }
                if (step % 75 == 0 || step == STEPS) {
                    assertEqual();
                }
            }
        }
        assertThat(call(TARGET, "FCALL seven 0")).contains("not found");
        assertThat(output()).doesNotContain("new snapshot");
    }

    /** DEBUG REPLICATE stands in for the search module, which the servers lack. */
    @Test
    void searchIndexesFollowTheStreamAndOneThatIsRefusedIsNamed() throws Exception {
        server(source, "--enable-debug-command yes");
        from += " --db 0:1";
        CommandRun stopped = follow();
        call(
                source,
                "HSET book:1 tag x n 7; "
                        + Stream.of(
                                        "FT._CREATEIFNX books SCHEMA tag TAG",
                                        "FT._CREATEIFNX shapes SCHEMA s GEOSHAPE",
                                        "FT._CREATEIFNX gone SCHEMA t TAG",
                                        "_FT._ALTERIFNX books SCHEMA ADD n NUMERIC",
                                        "FT._ALTERIFNX books SCHEMA ADD n NUMERIC",
                                        "FT._DROPINDEXIFX gone _FORCEKEEPDOCS",
                                        "FT.SYNUPDATE books 1 a b",
                                        "FT._ALIASADDIFNX current books")
                                .map(command -> "DEBUG REPLICATE " + command)
                                .collect(Collectors.joining("; ")));
        assertThat(stopped.awaitExit(1)).contains("'shapes' is not copied: GEOSHAPE", "--accept-loss");
        follow(" --accept-loss");
        eventually(() ->
                assertThat(call(TARGET, "SELECT 1; FT.SEARCH current @n:[7,7]")).contains("book:1"));
        assertThat(call(TARGET, "SELECT 1; FT._LIST")).isEqualTo("*1\r\n$5\r\nbooks\r\n");
        assertThat(output())
                .contains("'shapes' is not copied: GEOSHAPE", "FT.SYNUPDATE of 'books'")
                .doesNotContain("FT.ALTER");

        call(TARGET, "SELECT 1; FT.CREATE own SCHEMA t TAG");
        call(source, "FLUSHALL");
        eventually(() -> assertThat(call(TARGET, "SELECT 1; FT._LIST")).isEqualTo("*1\r\n$3\r\nown\r\n"));
    }

    @Test
    void noChangeIsLostOrRepeatedWhenTheMigrationAndAWorkerFail() throws Exception {
        server(source, "--repl-backlog-size 64mb");
        Process migration = followInAnotherProcess();
        String increments = "for i = 1, 10000 do redis.call('INCR', 'n' .. i % 10) end";
        script(increments);
        await().atMost(Programs.TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> call(TARGET, "EXISTS n0").contains("1"));
        migration.destroyForcibly().waitFor();
        migration = followInAnotherProcess();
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
        CommandRun last = follow();
        assertThat(output()).doesNotContain("new snapshot");

        cutOver(0, "");
        last.awaitExit(0);
        assertEqual();
        assertThat(call(source, "SET late 1")).startsWith("-NOREPLICAS");
        assertThat(call(TARGET, "SELECT 1; SET live 1; EXISTS .quorate-migration{0}positions"))
                .isEqualTo(":0\r\n");
        assertThat(migrate(1, "follow --resync" + arguments())).contains("was cut over");
        assertThat(migrate(1, "follow" + arguments() + "2")).contains("is not empty");
        assertThat(call(TARGET, "SELECT 1; EXISTS live seen")).isEqualTo(":2\r\n");
    }

    @Test
    void aComparisonReportsManyLongKeys() throws Exception {
        server(source, "--repl-diskless-sync no");
        follow();
        try (RedisConnection target = new RedisConnection(TARGET)) {
            target.call("SELECT", "1");
            call(source, "SELECT 1; SET short 1");
            eventually(() -> assertThat(call(TARGET, "SELECT 1; EXISTS short")).contains("1"));
            for (char letter = 'a'; letter < 'n'; letter++) {
                assertThat(target.call("SET", String.valueOf(letter).repeat(Limits.MAX_KEY_BYTES), "1"))
                        .isEqualTo("+OK");
            }
        }

        assertThat(migrate(5, "compare" + arguments()).lines().filter(line -> line.startsWith("Compared")))
                .containsExactly("Compared 1 key: 13 differences.");
    }

    @Test
    void aFailedCommandStopsEveryRunAndANewSnapshotSparesForeignKeys() throws Exception {
        server(source, "--enable-debug-command yes");
        from += " --db 0:1";
        call(source, "MSET missing 1 type 1 value 1 ttl 1 deleted 1; SELECT 2; SET omitted 1");
        CommandRun migration = follow();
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
        assertThat(List.of(migration.awaitExit(1), migrate(1, "follow" + arguments())))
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
        assertThat(cutOver(6, "")).contains("canceled");
        assertThat(call(source, "SET writable 1")).contains("OK");
        assertThat(migration.awaitExit(1)).contains("belongs to another migration");
    }

    @Test
    void aFailoverOfTheSourceNeedsNoSnapshot() throws Exception {
        server(source, "");
        server(source + 1, "--replicaof 127.0.0.1 " + source);
        from += "," + url(source + 1);
        eventually(() -> assertThat(call(source, "SET ready 1; WAIT 1 100")).isEqualTo(":1\r\n"));
        follow();
        assertThat(call(source, "INCR n; WAIT 2 700")).isEqualTo(":1\r\n");
        call(source, "FAILOVER");
        eventually(() -> assertThat(call(source + 1, "INCR n")).isEqualTo(":2\r\n"));
        call(source + 1, "COPY n copy");
        assertEqual();
        assertThat(output()).doesNotContain("new snapshot");

        call(source + 1, "SET " + "k".repeat(Limits.MAX_KEY_BYTES + 1) + " 1");
        eventually(() -> assertThat(output()).contains("stopped at the key", "longer than"));
        assertThat(check(5)).contains("longer than", "is not empty", "2 problems");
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

    @ParameterizedTest
    @EnumSource
    void theUserOfTheManualCanMigrateAndCheckNoticesAMissingPermission(Release release) throws Exception {
        server(release, source, "");
        String rules = Files.readAllLines(Path.of("../docs/migrate-from-redis.md")).stream()
                .filter(line -> line.startsWith("~*"))
                .findFirst()
                .orElseThrow();
        from = "redis://mover:secret@127.0.0.1:" + source + " --db 1:1";
        assertThat(call(source, "SELECT 1; SET a 1; ACL SETUSER mover on >secret " + rules + " -psync -role -dump"))
                .contains("OK");
        assertThat(check(5)).contains("denies replication", "denies ROLE", "denies DUMP", "3 problems");
        call(source, "ACL SETUSER mover " + rules);
        boolean isOld = release == Release.REDIS_6_2;
        assertThat(check(0).contains("needs --writes-stopped")).isEqualTo(isOld);
        assertThat(call(source, "INFO stats")).contains("sync_full:0");
        if (!isOld) {
            send("FUNCTION", "LOAD", LIBRARY);
        }

        CommandRun migration = follow();
        call(source, "SELECT 1; COPY a b");
        cutOver(0, isOld ? " --writes-stopped" : "");
        migration.awaitExit(0);
        assertEqual();
        assertThat(call(TARGET, "FCALL seven 0")).contains(isOld ? "not found" : ":7");
    }

    @Test
    void aCutoverRefusesASourceWhoseScriptsCouldStillWrite() throws Exception {
        server(Release.REDIS_6_2, source, "");
        call(source, "SET a 1");
        follow();
        assertThat(cutOver(1, "")).contains("scripts ignore", "--writes-stopped");
        assertThat(call(source, "INCR a")).isEqualTo(":2\r\n");
    }

    @Test
    void aCutoverTriesAWriteAndRestoresTheSourceIfThatIsAccepted() throws Exception {
        server(Release.REDIS_8, source, "--rename-command PERSIST moved --rename-command STRLEN PERSIST");
        call(source, "SET a 1");
        follow();
        call(source, "CONFIG SET min-replicas-to-write 1");
        assertThat(cutOver(1, "")).contains("lets commands write", "--writes-stopped");
        assertThat(call(source, "CONFIG GET min-replicas-to-write")).endsWith("\n1\r\n");
    }

    @Test
    void aCutoverEndsInTimeWhenTheSourceHangs() throws Exception {
        Process server = server(source, "");
        call(source, "SET a 1");
        follow();
        programs.run(List.of("sh", "-c", "kill -STOP " + server.pid()));
        // The first attempt still finds the migration in sync, and the second does not.
        for (String reason : List.of("within --timeout", "not in sync within --timeout")) {
            CommandRun cutover = new CommandRun("migrate cutover --timeout 200ms --state " + state);
            await().atMost(Duration.ofSeconds(10)).until(cutover::hasEnded);
            assertThat(cutover.awaitExit(6)).contains(reason);
        }
        programs.run(List.of("sh", "-c", "kill -CONT " + server.pid()));
        call(source, "INCR a");
        eventually(() -> assertThat(call(TARGET, "GET a")).contains("\n2\r"));
        assertThat(call(source, "INCR a")).isEqualTo(":3\r\n");
    }

    @Test
    void aCutoverAsksBeforeItStopsOtherDatabasesAndARestartAllowsWritesAgain() throws Exception {
        server(source, "");
        from += " --db 1:1";
        call(source, "SET a 1; SELECT 1; SET b 1; SELECT 5; SET c 1");
        String[] warning = {"including databases 0, 5", "--writes-stopped"};
        assertThat(check(0)).contains(warning);
        Process migration = followInAnotherProcess();
        assertThat(output()).contains(warning);

        assertThat(answer(cutOverOnATerminal("declined"), "").waitFor()).isOne();
        assertThat(programs.printed("declined")).contains(warning);
        Process cutover = cutOverOnATerminal("confirmed");
        assertThat(call(source, "CONFIG SET repl-diskless-sync-delay 999; SELECT 1; FLUSHDB"))
                .contains("OK");
        answer(cutover, "y");
        eventually(() -> assertThat(call(source, "INCR a")).startsWith("-NOREPLICAS"));
        migration.destroyForcibly().waitFor();
        assertThat(cutover.waitFor()).isEqualTo(7);

        call(source, "CONFIG SET repl-diskless-sync-delay 0");
        follow();
        assertThat(call(source, "SET a 1")).contains("OK");
        assertThat(cutOver(0, "")).contains(warning);
    }

    @Test
    void aRelativeTtlBecomesExactWithoutACopyOfItsKey() throws Exception {
        server(Release.REDIS_6_2, source, "");
        from += " --db 0:1";
        call(source, "HSET session user ada; RPUSH old job");
        follow();
        // These wait in the backlog, so replaying them alone would extend each TTL.
        call(source, "CLIENT KILL TYPE replica; EXPIRE session 500; SETEX lock 600 me; EXPIRE old 700; RENAME old new");
        for (String key : List.of("session", "lock", "new")) {
            eventually(() -> {
                long exactMillis = integer(call(source, "PTTL " + key)) + System.currentTimeMillis();
                assertThat(integer(call(TARGET, "SELECT 1; PEXPIRETIME " + key)))
                        .isBetween(exactMillis - 500, exactMillis + 500);
            });
        }
        call(source, "CONFIG RESETSTAT; HSET session page 2; EXPIRE session 800");
        cutOver(0, " --writes-stopped");
        assertThat(call(source, "INFO commandstats")).doesNotContain("cmdstat_dump");
        assertEqual();
    }

    @Test
    void aSourceAtItsMaxmemoryIsMigratedAndItsBacklogIsChecked() throws Exception {
        server(Release.REDIS_6_2, source, "--maxmemory 100mb --repl-backlog-size 256mb");
        call(source, "SET a 1");
        assertThat(check(5)).contains("does not fit in the source's maxmemory", "repl-backlog-size 49mb");
        call(source, "CONFIG SET repl-backlog-size 1mb");
        follow();
        call(source, "MULTI; COPY a b; CONFIG SET maxmemory 1; EXEC");
        assertThat(call(source, "SET c 1")).startsWith("-OOM");
        cutOver(0, " --writes-stopped");
        assertEqual();
    }

    @Test
    void theCommandsOfRedis8AreReplayedOrReportedByCheck() throws Exception {
        server(Release.REDIS_8, source, "");
        call(source, "XADD s 1 f v; XGROUP CREATE s g 0; XINFO GROUPS s; OBJECT ENCODING s; CLIENT SETNAME app");
        assertThat(check(0)).doesNotContain("has run");
        follow();
        call(source, """
            CONFIG RESETSTAT; XADD s KEEPREF MAXLEN 10 2 f v; XADD s KEEPREF MAXLEN ~ 10 LIMIT 5 3 f v;
            XREADGROUP GROUP g c COUNT 2 STREAMS s >; XREADGROUP GROUP g d COUNT 1 CLAIM 0 STREAMS s >;
            XADD once IDMP p 1 * f v; XADD once IDMP p 1 * f v; XADD once IDMPAUTO p * f w; XCFGSET once IDMP-MAXSIZE 5;
            SET a 1; SET a 2 IFNE 5; SET a 3 IFDNE 0000000000000000 KEEPTTL; SET gone 1; DELEX gone;
            MSETEX 2 m 1 n 2 NX EX 999; MSETEX 2 m 3 n 4 XX KEEPTTL; INCREX i BYINT 3 EX 999;
            HINCRBYFLOAT h x 1.5; HINCRBYFLOAT h y 1.5; HSETEX h FIELDS 1 z 1 EX 999; HEXPIRE h 9999 FIELDS 1 z GT\
            """);
        cutOver(0, "");
        assertThat(call(source, "INFO commandstats")).doesNotContain("cmdstat_dump");
        assertEqual();

        call(source, "CONFIG SET min-replicas-to-write 0; ARSET array 0 x; CLIENT UNPAUSE");
        assertThat(check(5))
                .contains(
                        "Problem: The source has run ARSET",
                        "Warning: The source has run CLIENT UNPAUSE",
                        "its type, array",
                        "'once' of database 0 is written with XADD IDMP");
    }

    @Test
    void theDeletionPoliciesOfRedis8AreReplayed() throws Exception {
        server(Release.REDIS_8, source, "");
        script("for i = 1, 400 do redis.call('XADD', 's', i, 'f', i) redis.call('XADD', 't', i, 'f', i) end");
        call(source, "XGROUP CREATE s g 0; XREADGROUP GROUP g c COUNT 300 STREAMS s >; XNACK s g FAIL IDS 1 250");
        follow();
        call(source, """
            XACK s g 1 2 4; XTRIM s MAXLEN 398 ACKED; XADD s DELREF MAXLEN ~ 250 LIMIT 200 401 f v;
            XDELEX s DELREF IDS 1 200; XACKDEL s g ACKED IDS 2 201 202; XNACK s g FATAL IDS 2 203 204;
            XCLAIM s g d 0 203; XTRIM t MINID ~ 150 DELREF;
            SET a x; SET b y; BITOP DIFF c a b; ZADD z 1 m; ZUNIONSTORE {z}u 1 z AGGREGATE COUNT\
            """);
        cutOver(0, "");
        assertEqual();
    }

    private Process server(int port, String options) throws IOException {
        return server(Release.ORACLE, port, options);
    }

    private Process server(Release release, int port, String options) throws IOException {
        Process server = programs.start(
                "server",
                Map.of(),
                Programs.words("%s --bind 127.0.0.1 --port %d --dbfilename %2$d.rdb --repl-diskless-sync-delay 0 %s"
                        .formatted(release.program(), port, options)));
        eventually(() -> assertThat(call(port, "PING")).contains("PONG"));
        return server;
    }

    private void script(String text) throws IOException {
        assertThat(send("EVAL", text, "0")).isEqualTo("$-1\r\n");
    }

    private String send(String... command) throws IOException {
        try (RedisConnection client = new RedisConnection(source)) {
            return client.pipeline(List.of(List.of(command))).getFirst();
        }
    }

    private CommandRun follow() {
        return follow("");
    }

    private CommandRun follow(String options) {
        CommandRun run = new CommandRun("migrate follow" + arguments() + options);
        awaitSync(run::printed, run::hasEnded);
        return run;
    }

    private Process followInAnotherProcess() throws IOException {
        String name = "follow-" + ++runs;
        Process process = programs.start(name, Map.of(), Programs.words("quorate migrate follow" + sides()));
        awaitSync(() -> programs.printed(name), () -> !process.isAlive());
        return process;
    }

    private void awaitSync(Supplier<String> printed, BooleanSupplier hasEnded) {
        output = printed;
        await().atMost(Programs.TIMEOUT).until(() -> hasEnded.getAsBoolean() || output().contains("in sync"));
        assertThat(output()).contains("in sync");
    }

    private String output() {
        return output.get();
    }

    private String check(int exitCode) {
        return migrate(exitCode, "check" + sides());
    }

    private String cutOver(int exitCode, String options) {
        return migrate(exitCode, "cutover --timeout 30s --state " + state + options);
    }

    /** Returns when the cutover has asked its question. */
    private Process cutOverOnATerminal(String name) throws IOException {
        Process process = programs.start(
                name,
                Map.of(),
                List.of("script", "-qec", Programs.QUORATE + " migrate cutover --timeout 1m", "/dev/null"));
        await().atMost(Programs.TIMEOUT)
                .until(() -> !process.isAlive() || programs.printed(name).contains("[y/N]"));
        assertThat(programs.printed(name)).contains("[y/N]");
        return process;
    }

    private static Process answer(Process process, String line) throws IOException {
        process.outputWriter().append(line).append('\n').flush();
        return process;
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

    private String migrate(int exitCode, String arguments) {
        try {
            return new CommandRun("migrate " + arguments).awaitExit(exitCode);
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\nThe migration has printed:\n" + output(), e);
        }
    }

    private static long integer(String reply) {
        return Long.parseLong(reply.substring(1).strip());
    }

    private static String url(int port) {
        return "redis://127.0.0.1:" + port;
    }
}
