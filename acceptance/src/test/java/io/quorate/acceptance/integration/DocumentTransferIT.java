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

/** Takes a small and a chunked JSON document through everything that copies data. */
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
            programs.run(quorate(source, "backup start " + directory.resolve("backup")));
            programs.run(quorate(source, "backup stop"));
            programs.run(Programs.words("quorate backup verify --drill " + directory.resolve("backup")));
            programs.run(quorate(target, "restore " + directory.resolve("backup")));
            assertIsFilled(copy);
            programs.run(quorate(source, "export " + directory.resolve("keys.ndjson")));
            programs.run(quorate(source, "export --format rdb " + directory.resolve("dump.rdb")));
            for (Object from : List.of(
                    directory.resolve("keys.ndjson"),
                    directory.resolve("dump.rdb"),
                    "redis://127.0.0.1:" + source.redisPort("w1"))) {
                copy.call("FLUSHALL");
                programs.run(quorate(target, "import " + from));
                assertIsFilled(copy);
            }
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
        }
    }
}
