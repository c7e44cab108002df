package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.redis.Databases;
import io.quorate.platform.failure.ExitCode;
import io.quorate.test.Quorate;
import io.quorate.test.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Imports, exports and restores as a Redis client sees them. The tests share a cluster, and use different databases. */
@Quorate(workers = 1, settings = "ALLOW_FLUSH=yes")
@SuppressWarnings("NullAway.Init")
@Tag("extended")
class DatabaseTransferIT {
    private static TestCluster cluster;

    @AutoClose
    private final Programs programs = new Programs();

    @AutoClose
    private final Jedis redis =
            new Jedis(HostAndPort.from(cluster.redisAddress("w1").replace("redis://", "")));

    @BeforeAll
    static void share(TestCluster shared) {
        cluster = shared;
    }

    private String quorate(String command) throws IOException {
        return quorate(command, 0);
    }

    private String quorate(String command, int exitCode) throws IOException {
        String name = "run" + System.nanoTime();
        Process process = programs.start(
                name, Map.of(), Programs.words("quorate " + command + " --controller " + cluster.address("c1")));
        assertThat(process.onExit()).succeedsWithin(Programs.TIMEOUT);
        assertThat(process.exitValue()).as(() -> programs.printed(name)).isEqualTo(exitCode);
        return programs.printed(name);
    }

    /** Writes the file {@code in}. Single quotes represent double quotes. */
    private void input(String... lines) throws IOException {
        Files.writeString(
                programs.directory.resolve("in"), String.join("\n", lines).replace('\'', '"'));
    }

    @Test
    void aPrefixOfTheShardedDatabaseReachesNoOtherDatabase() throws IOException {
        redis.select(7);
        redis.set("kept", "v");
        redis.select(0);
        redis.set("{tag}a", "v");

        assertThat(quorate("scan { --db 0")).isEqualToIgnoringWhitespace("{tag}a");
        assertThat(quorate("scan { --db 0 --count")).isEqualToIgnoringWhitespace("1");
        assertThat(quorate("del-prefix { --yes")).contains("1 keys deleted", "Redis databases");
        for (String command : List.of(
                "del-prefix {redis:7} --db 0 --yes",
                "del {redis:7}kept --db 0",
                "restore backups --prefix { --overwrite",
                "mirror --prefix {redis:7 --to http://127.0.0.1:1")) {
            assertThat(quorate(command, ExitCode.USAGE)).contains("Redis database");
        }
        assertSurvivesAFlushOfDatabase0(7, "kept");
        redis.flushAll();
    }

    private void assertSurvivesAFlushOfDatabase0(int database, String... keys) {
        redis.select(0);
        redis.flushDB();
        redis.select(database);
        assertThat(redis.keys("*")).containsExactlyInAnyOrder(keys);
    }

    @Test
    void anImportWithThePrefixOfADatabaseMarksIt() throws IOException {
        input("{'key':'a','value':'1'}", "{'key':'q','type':'list','elements':[{'value':'1'}]}");

        assertThat(quorate("import in --prefix-with {redis:1}"))
                .contains("2 written", "fencing tokens")
                .doesNotContain("Warning");

        assertSurvivesAFlushOfDatabase0(1, "a", "q");
    }

    @Test
    void anExportOfAPartOfADatabaseIsImportedIntoThatDatabase() throws IOException {
        redis.select(2);
        redis.mset("jobs:1", "v", "other", "v");
        quorate("export out --prefix {redis:2}jobs:");
        redis.flushAll();

        assertThat(quorate("import out --if-absent")).contains("0 skipped").doesNotContain("Warning");

        assertSurvivesAFlushOfDatabase0(2, "jobs:1");
    }

    @Test
    void aRestoreMarksADatabaseOnlyIfTheBackupHasItsMarker() throws IOException {
        redis.select(3);
        redis.mset("jobs:1", "v", "other", "v");
        cluster.client().put("{redis:4}jobs:1", "v");
        String target = programs.directory.resolve("backup").toString();
        quorate("backup start " + target);
        Programs.eventually(() -> quorate("backup status --check"));
        quorate("backup stop");
        redis.flushAll();

        String restored = quorate("restore " + target + " --prefix {redis:3}jobs:");
        String unmarked = quorate("restore " + target + " --prefix {redis:4}jobs:");

        redis.select(0);
        assertThat(redis.keys("{redis:[34]}*")).containsExactly("{redis:4}jobs:1");
        assertSurvivesAFlushOfDatabase0(3, "jobs:1");
        assertThat(restored).contains("1 written", "fencing tokens").doesNotContain("Warning");
        assertThat(unmarked).contains("belong to database 0");
    }

    @Test
    void aFailedImportLeavesNoVisibleKey() throws IOException {
        String entries = IntStream.concat(IntStream.rangeClosed(1, 600), IntStream.of(1))
                .mapToObj(id -> "{'id':'" + id + "-0','fields':[{'field':'f','value':'v'}]}")
                .collect(Collectors.joining(","));
        input("{'key':'{redis:8}events','type':'stream','elements':[" + entries + "]}");

        assertThat(quorate("import in", 2)).contains("must ascend");

        redis.select(8);
        assertThat(redis.keys("*")).isEmpty();
        assertThat(redis.scan("0").getResult()).isEmpty();
        assertThat(redis.dbSize()).isZero();
        assertThat(redis.randomKey()).isNull();
        assertThat(redis.eval("return #redis.call('KEYS', '*')")).isEqualTo(0L);
    }

    @Test
    void anImportNeverHidesKeysOfDatabase0() throws IOException {
        redis.set("{redis:5}own", "v");
        input(
                "{'key':'{redis:5}','value':'Redis database','contentType':'" + Databases.MARKER.contentType() + "'}",
                "{'key':'{redis:5}a','value':'1'}",
                "{'key':'{redis:6}a','value':'1'}");

        String printed = quorate("import in");

        assertThat(redis.keys("{redis:[56]}*")).containsExactlyInAnyOrder("{redis:5}own", "{redis:5}a", "{redis:6}a");
        assertThat(printed).contains("database 5 was not marked", "not the marker of Redis database 6");
    }

    @Test
    void anImportDoesNotReplaceAMarkerWithAnOrdinaryValue() throws IOException {
        redis.select(7);
        redis.set("a", "1");
        input("{'key':'{redis:7}','value':'ordinary'}");

        assertThat(quorate("import in", 2)).contains("would replace the marker");

        assertSurvivesAFlushOfDatabase0(7, "a");
    }
}
