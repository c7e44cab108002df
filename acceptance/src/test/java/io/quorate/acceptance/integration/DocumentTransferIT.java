package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.harness.RedisConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes a small and a chunked JSON document, and search indexes, through everything that copies data. */
@Tag("extended")
class DocumentTransferIT {
    private static final Map<String, String> DOCUMENTS = Map.of(
            "small",
            "{\"z\":18446744073709551615,\"a\":[0.1,\"\\u0000\"]}",
            "large",
            "[" + "\"element\",".repeat(200_000) + "0]");

    @AutoClose
    private final Programs programs = new Programs();

    private static ClusterUnderTest cluster(String name) {
        return ClusterUnderTest.inOneProcess(
                name, "--workers=1", "--replicas=1", "--write-quorum=1", "--partitions=2", "--allow-flush=yes");
    }

    private static List<String> quorate(ClusterUnderTest cluster, String command) {
        return Programs.words("quorate " + command + " --controller " + cluster.address("c1"));
    }

    private static void assertIsFilled(RedisConnection redis) throws IOException {
        for (Map.Entry<String, String> document : DOCUMENTS.entrySet()) {
            assertThat(redis.call("JSON.GET", document.getKey()).equals(document.getValue()))
                    .as(document.getKey())
                    .isTrue();
        }
        assertThat(redis.call("TTL", "small")).matches(":3\\d{3}");
    }

    private static String call(ClusterUnderTest cluster, String commands) throws IOException {
        return SourceServers.call(cluster.redisPort("w1"), commands);
    }

    /** Database 2 has an index, but no keys. */
    private static void assertHasIndexes(ClusterUnderTest source, ClusterUnderTest target) throws IOException {
        for (String list : List.of("SELECT 1; FT._LIST WITHCOMMANDS", "SELECT 2; FT._LIST WITHCOMMANDS")) {
            assertThat(call(target, list)).contains("FT.CREATE").isEqualTo(call(source, list));
        }
        assertThat(call(target, "SELECT 1; FT.SEARCH current @tag:{x}")).contains("book:1");
    }

    private String run(ClusterUnderTest cluster, String command) {
        return run(cluster, command, 0);
    }

    private String run(ClusterUnderTest cluster, String command, int exitCode) {
        return new CommandRun(command + " --controller " + cluster.address("c1")).awaitExit(exitCode);
    }

    private void copyPartsOfTheIndexes(ClusterUnderTest source, ClusterUnderTest target, Path directory)
            throws IOException {
        call(target, "FLUSHALL; SELECT 1; FT.CREATE books SCHEMA other TAG");
        String restore = "restore " + directory.resolve("backup") + " --db 1 --prefix book:";
        assertThat(run(target, restore)).contains("'books' is not copied: the target has another");
        assertThat(run(target, restore + " --prefix-with old/")).contains("'books' are not copied");
        assertThat(run(target, restore + " --overwrite")).contains("Replacing the search index 'books'");
        assertThat(call(target, "SELECT 1; FT.SEARCH current @tag:{x}")).contains("book:1");
        assertThat(call(target, "SELECT 1; FT._LIST")).doesNotContain("users");

        run(target, "import --db 1:5 " + directory.resolve("dump.rdb"));
        assertThat(call(target, "SELECT 5; FT.SEARCH current @tag:{x}")).contains("book:1");
        assertThat(run(target, "import --db 1:0 " + directory.resolve("dump.rdb"), 2))
                .contains("'users' is not copied", "The import is incomplete");
        run(target, "import --db 9:9 " + directory.resolve("dump.rdb"), 4);
        run(target, restore, 5);
        run(target, restore + "none", 4);

        call(target, "FLUSHALL");
        run(source, "export --db 1 --prefix book:none --folder " + directory.resolve("books"));
        run(target, "import --folder " + directory.resolve("books"));
        assertThat(call(target, "SELECT 1; FT._LIST")).contains("books").doesNotContain("users");
    }

    @Test
    void backupsExportsImportsAndMirrorsKeepThem(@TempDir Path directory) throws IOException {
        try (ClusterUnderTest source = cluster("documents-source");
                ClusterUnderTest target = cluster("documents-target");
                RedisConnection redis = new RedisConnection(source.redisPort("w1"));
                RedisConnection copy = new RedisConnection(target.redisPort("w1"))) {
            for (Map.Entry<String, String> document : DOCUMENTS.entrySet()) {
                redis.call("JSON.SET", document.getKey(), "$", document.getValue());
            }
            redis.call("EXPIRE", "small", "3600");
            call(
                    source,
                    "SELECT 2; FT.CREATE empty SCHEMA n NUMERIC; SELECT 1; HSET book:1 tag x; FT.CREATE users PREFIX 1 user: SCHEMA name TEXT");
            programs.run(quorate(source, "backup start " + directory.resolve("backup")));
            call(source, "SELECT 1; FT.CREATE books PREFIX 1 book: SCHEMA tag TAG; FT.ALIASADD current books");
            programs.run(quorate(source, "backup stop"));
            programs.run(Programs.words("quorate backup verify --drill " + directory.resolve("backup")));
            run(target, "backup start " + directory.resolve("nothing"));
            run(target, "backup stop");
            assertThat(run(target, "restore " + directory.resolve("nothing"), 4))
                    .contains("had no keys");
            programs.run(quorate(target, "restore " + directory.resolve("backup")));
            assertIsFilled(copy);
            assertHasIndexes(source, target);
            programs.run(quorate(source, "export " + directory.resolve("keys.ndjson")));
            assertThat(run(source, "export --format rdb " + directory.resolve("dump.rdb")))
                    .contains("only Quorate loads the search indexes 'users', 'books'");
            for (Object from : List.of(
                    directory.resolve("keys.ndjson"),
                    directory.resolve("dump.rdb"),
                    "redis://127.0.0.1:" + source.redisPort("w1"))) {
                copy.call("FLUSHALL");
                programs.run(quorate(target, "import " + from));
                assertIsFilled(copy);
                assertHasIndexes(source, target);
            }
            copyPartsOfTheIndexes(source, target, directory);
            copy.call("FLUSHALL");
            String once = "mirror --once --state " + directory.resolve("once");
            programs.run(quorate(source, once + " --to " + target.address("c1")));
            assertHasIndexes(source, target);
            call(source, "SELECT 1; DEL book:1");
            copy.call("FLUSHALL");
            programs.start(
                    "mirror",
                    Map.of(),
                    quorate(
                            source,
                            "mirror --both-ways --state " + directory.resolve("state") + " --to "
                                    + target.address("c1")));
            Programs.eventually(() -> assertIsFilled(copy));
            copy.call("JSON.ARRAPPEND", "large", ".", "1");
            Programs.eventually(
                    () -> assertThat(redis.call("JSON.ARRLEN", "large")).isEqualTo(":200002"));
            Programs.eventually(() ->
                    assertThat(programs.printed("mirror")).contains("the source has 'empty', and the target none"));
        }
    }
}
