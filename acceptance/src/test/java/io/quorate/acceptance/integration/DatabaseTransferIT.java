package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.api.Limits;
import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** The command line finds the keys of Redis clients under their names and numbers, if database 0 is not the sharded one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
class DatabaseTransferIT {
    private static final String PREFIX_OF_0 =
            new Numbering(16).database(0).prefix().toString();
    private static final String KEY_HINT =
            "Key 'user:42' does not exist in database 16, but it does in database 0. Add --db 0.";
    private static final String PREFIX_HINT =
            "No key in database 16 has the prefix 'user:', but some in database 0 do. Add --db 0.";

    @AutoClose
    private final ClusterUnderTest cluster = ClusterUnderTest.inOneProcess(
            "database-transfer",
            "--workers=1",
            "--replicas=1",
            "--write-quorum=1",
            "--partitions=2",
            "--redis-database=16",
            "--allow-flush=yes");

    @AutoClose
    private final Jedis redis = new Jedis("127.0.0.1", cluster.redisPort("w1"), (int) Programs.TIMEOUT.toMillis());

    @BeforeEach
    void empty() {
        redis.flushAll();
        redis.select(0);
    }

    private String quorate(int exitCode, String command) {
        return new CommandRun(command + " --controller " + cluster.address("c1")).awaitExit(exitCode);
    }

    /** Single quotes represent double quotes. */
    private static Path input(Path directory, String... lines) throws IOException {
        return Files.writeString(
                directory.resolve("in"), String.join("\n", lines).replace('\'', '"'));
    }

    private Set<String> keys(int database) {
        redis.select(database);
        return redis.keys("*");
    }

    @Test
    void aMissNamesDatabase0UnlessADatabaseWasGiven(@TempDir Path directory) throws IOException {
        redis.set("user:42", "Ada");

        assertThat(quorate(4, "get user:42")).contains(KEY_HINT);
        assertThat(quorate(4, "expire user:42 1h")).contains(KEY_HINT);
        assertThat(quorate(0, "del user:42")).contains(KEY_HINT);
        assertThat(quorate(4, "batch " + input(directory, "{'op':'get','key':'user:42'}")))
                .contains(KEY_HINT);
        for (String command : List.of(
                "scan user:",
                "scan user: --count",
                "keys user:",
                "del-prefix user: --yes",
                "export --prefix user: " + directory.resolve("out"))) {
            assertThat(quorate(0, command)).as(command).contains(PREFIX_HINT);
            assertThat(quorate(0, command + " --db 16")).as(command).doesNotContain("--db");
        }
        assertThat(quorate(0, "scan --count"))
                .contains("Database 16 has no keys, but database 0 has some. Add --db 0.");
        assertThat(quorate(4, "get user:42 --db 16")).doesNotContain("--db");
        assertThat(quorate(4, "get user:43")).doesNotContain("--db");
        assertThat(quorate(0, "get user:42 --db 0")).isEqualToIgnoringWhitespace("Ada");
    }

    @Test
    void aCommandReachesOnlyItsDatabase(@TempDir Path directory) throws IOException {
        redis.set("kept", "v");
        quorate(0, "put {tag}a v");
        quorate(0, "put " + PREFIX_OF_0 + "literal v --db 3");

        assertThat(quorate(0, "scan {")).isEqualToIgnoringWhitespace("{tag}a");
        assertThat(quorate(0, "keys --worker w1 --db 0")).isEqualToIgnoringWhitespace("kept");
        assertThat(quorate(0, "scan --count")).isEqualToIgnoringWhitespace("1");
        assertThat(quorate(0, "del-prefix { --yes")).contains("1 keys deleted");
        for (String command : List.of(
                "get " + PREFIX_OF_0 + "kept",
                "del " + PREFIX_OF_0 + "kept --db 16",
                "del-prefix " + PREFIX_OF_0 + "kept --yes",
                "keys " + PREFIX_OF_0 + "kept",
                "map " + PREFIX_OF_0 + "kept",
                "watch " + PREFIX_OF_0 + "kept",
                "export --prefix " + PREFIX_OF_0 + "kept " + directory.resolve("out"),
                "mirror --prefix " + PREFIX_OF_0 + "kept --to " + cluster.address("c1"))) {
            assertThat(quorate(ExitCode.USAGE, command)).as(command).contains("use 'kept' with --db 0.");
        }
        quorate(
                0,
                "batch --atomic --db 4 "
                        + input(directory, "{'op':'add','key':'a','add':1}", "{'op':'add','db':0,'key':'b','add':1}"));
        assertThat(keys(0)).containsOnly("kept", "b");
        assertThat(keys(3)).containsOnly(PREFIX_OF_0 + "literal");
        assertThat(keys(4)).containsOnly("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--folder=", "--format=rdb "})
    void anExportKeepsEveryNameInItsDatabase(String format, @TempDir Path directory) {
        Set<String> names =
                Set.of("", ".quorate-functions", ".quorate-search-indexes", "db=0", "k".repeat(Limits.MAX_KEY_BYTES));
        for (int database : List.of(0, 16)) {
            redis.select(database);
            for (String name : names) {
                redis.set(name, "in " + database);
            }
        }
        redis.functionLoadReplace("#!lua name=a\nredis.register_function('one', function() return 1 end)");
        Path out = directory.resolve("out");
        assertThat(quorate(0, "export " + format + out)).contains("10 keys");
        redis.flushAll();
        redis.functionFlush();

        assertThat(quorate(0, "import " + format.replace("--format=rdb ", "") + out))
                .contains("10 written", "went to databases 0, 16.", "libraries: 1");

        for (int database : List.of(0, 16)) {
            assertThat(keys(database).equals(names)).isTrue();
            assertThat(names.stream().map(redis::get)).containsOnly("in " + database);
        }
    }

    @Test
    void aPartOfADatabaseIsExportedAndImportedElsewhere(@TempDir Path directory) {
        redis.mset("jobs:1", "v", "other", "v");
        redis.rpush("jobs:" + "k".repeat(Limits.MAX_KEY_BYTES - 5), "e".repeat(100_000));
        Path out = directory.resolve("out");
        quorate(0, "export --db 0 --prefix jobs: " + out);
        redis.flushAll();

        assertThat(quorate(4, "import --db 2 " + out)).contains("Database 0 also has keys");
        assertThat(quorate(0, "import --db 0:2 " + out))
                .contains("2 written", "fencing tokens")
                .doesNotContain("Warning");

        assertThat(keys(0)).isEmpty();
        assertThat(keys(2).stream().map(String::length)).containsOnly(6, Limits.MAX_KEY_BYTES);
    }

    @Test
    void aDeletedKeyIsFoundAndRestoredInItsDatabase(@TempDir Path backup) {
        redis.mset("user:42", "Ada", "other", "v");
        quorate(0, "backup start " + backup);
        quorate(0, "backup stop");
        redis.flushAll();

        assertThat(quorate(4, "history user:42 --from " + backup))
                .contains("in database 16, but it does in database 0. Add --db 0.");
        assertThat(quorate(0, "history user:42 --db 0 --from " + backup)).contains("Ada");
        assertThat(quorate(4, "restore --prefix user: " + backup)).contains("but some in database 0 did. Add --db 0.");
        assertThat(quorate(4, "restore --prefix { " + backup)).doesNotContain("--db");
        assertThat(quorate(2, "restore --prefix " + PREFIX_OF_0 + "user: " + backup))
                .contains("use 'user:' with --db 0.");
        assertThat(quorate(0, "restore --db 0 --prefix user: " + backup)).contains("1 written", "went to database 0.");
        assertThat(quorate(0, "restore --db 0:5 --prefix-with old: " + backup)).contains("2 written");

        assertThat(keys(0)).containsOnly("user:42");
        assertThat(keys(5)).containsOnly("old:user:42", "old:other");
        assertThat(keys(16)).isEmpty();
    }

    @Test
    void aRestoreSaysWhenADatabaseGetsAnotherNumber(@TempDir Path backup) {
        try (ClusterUnderTest source = ClusterUnderTest.inOneProcess(
                "sharded-zero", "--workers=1", "--replicas=1", "--write-quorum=1", "--partitions=2")) {
            for (String command : List.of("put user:42 Ada", "backup start " + backup, "backup stop")) {
                new CommandRun(command + " --controller " + source.address("c1")).awaitExit(0);
            }
        }

        assertThat(quorate(0, "restore --prefix user: " + backup))
                .contains("Database 0 is restored to database 16, because", "With --db N")
                .doesNotContain("Database 16 is");
        assertThat(keys(0)).isEmpty();
        assertThat(quorate(0, "restore --prefix user: --db 0 " + backup)).doesNotContain("is restored to");
        assertThat(keys(0)).containsOnly("user:42");
    }

    @Test
    void aFailedImportLeavesNoVisibleKey(@TempDir Path directory) throws IOException {
        String entries = IntStream.concat(IntStream.rangeClosed(1, 600), IntStream.of(1))
                .mapToObj(id -> "{'id':'" + id + "-0','fields':[{'field':'f','value':'v'}]}")
                .collect(Collectors.joining(","));
        Path in = input(directory, "{'db':8,'key':'events','type':'stream','elements':[" + entries + "]}");

        assertThat(quorate(2, "import " + in)).contains("must ascend");

        assertThat(keys(8)).isEmpty();
        assertThat(redis.scan("0").getResult()).isEmpty();
        assertThat(redis.dbSize()).isZero();
        assertThat(redis.randomKey()).isNull();
        assertThat(redis.eval("return #redis.call('KEYS', '*')")).isEqualTo(0L);
    }
}
