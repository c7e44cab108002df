package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.client.ListOptions;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.ReadResult;
import io.quorate.client.WriteOptions;
import io.quorate.client.WriteResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Values of more than 1 MiB as HTTP, the Java client and the command line see them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
class LargeValuesIT {

    private static final int BYTES = (64 << 20) / Integer.getInteger("quorate.divisor", 10);

    private final ClusterUnderTest cluster = ClusterUnderTest.inOneProcess("large-values", "--partitions", "4");
    private final ContractClient http = new ContractClient(cluster);
    private final Jedis redis = new Jedis("127.0.0.1", cluster.redisPort("w1"), 60_000);
    private final QuorateClient client = connect();

    private final byte[] content = new byte[BYTES];
    private final Value value;

    LargeValuesIT() {
        new Random(1).nextBytes(content);
        value = Value.raw(Bytes.wrap(content), "image/x");
    }

    /** The default deadlines must suffice at full size. The smaller size runs beside other tests. */
    private QuorateClient connect() {
        QuorateClientBuilder builder = QuorateClient.builder().address(cluster.address("c1"));
        Duration generous = Duration.ofSeconds(25);
        return (BYTES == 64 << 20 ? builder : builder.deadline(generous).attemptTimeout(generous)).build();
    }

    @AfterAll
    void close() {
        client.close();
        redis.close();
        http.close();
        cluster.close();
    }

    private ReadResult.Found assertHolds(String key, Value expected) {
        ReadResult.Found found = client.get(Bytes.utf8(key)).orThrow().orElseThrow();
        assertThat(found.value().equals(expected)).as("the value of %s", key).isTrue();
        return found;
    }

    @Test
    void aPutHasItsConditionTtlAndIdempotencyKey() {
        Bytes key = Bytes.utf8("put");
        Command put = new Command.Put(key, value, new Condition.Absent(), Lifetime.of(Duration.ofHours(1)));
        WriteOptions once = WriteOptions.defaults().idempotencyKey("once");
        WriteResult.Applied first = client.write(put, once).orThrow();
        assertThat(first.existed()).isFalse();
        assertThat(client.write(put, once).orThrow().revision()).isEqualTo(first.revision());
        assertThat(client.write(put)).isEqualTo(new WriteResult.ConditionFailed(first.revision()));
        ReadResult.Found found = assertHolds("put", value);
        assertThat(found.revision()).isEqualTo(first.revision());
        assertThat(found.timeToLive().orElseThrow()).isGreaterThan(Duration.ofMinutes(50));
        assertThat(Arrays.mismatch(redis.get(key.toArray()), content)).isEqualTo(-1);
        assertThat(client.list(ListOptions.of(key)))
                .map(listed -> listed.collection().orElseThrow())
                .containsExactly(new CollectionSummary("string", BYTES));

        Value text = Value.json("ä".repeat(BYTES / 2));
        assertThat(client.put(key, text).orThrow().existed()).isTrue();
        assertHolds("put", text);
    }

    @Test
    void theConsoleAndAStringBeyondTheLimitGetASummaryAndChunks() {
        redis.setrange("sparse", 2 << 20, "x");
        assertThat(http.send("w2", "GET", "/kv/sparse?explain=true").text())
                .contains("valueBase64")
                .hasSizeLessThan(3 << 20);
        assertThat(http.send("c1", "GET", "/ui/api/kv/sparse").text())
                .contains("{\"type\":\"string\",\"length\":2097153}");
        assertThat(http.send("c1", "GET", "/ui/api/collections/sparse").text())
                .contains("{\"offset\":2097152,\"bytes\":\"x\"}");
        redis.setrange("sparse", 100 << 20, "x");
        assertThat(client.get(Bytes.utf8("sparse")).toString()).contains("which this response cannot contain");
    }

    @Test
    void chunksMustFollowAValidHeaderAndLieWithinItsLength() {
        String header = "{'length':2000000,'contentType':''}";
        for (String elements : List.of(
                "{'offset':0,'bytes':'x'}",
                "{'length':0,'contentType':''}",
                header + "," + header,
                header + ",{'offset':2000000,'bytes':'x'}")) {
            String body = ("{'elements':[" + elements + "]}").replace('\'', '"');
            assertThat(http.sendJson("w1", "PUT", "/collections/invalid", body).status())
                    .as(elements)
                    .isEqualTo(400);
        }
        assertThat(redis.exists("invalid")).isFalse();
    }

    @Test
    void anExportIsImportedAgain(@TempDir Path directory) throws IOException {
        byte[] list = Bytes.utf8("copy:list").toArray();
        client.put(Bytes.utf8("copy:string"), value).orThrow();
        redis.rpush(list, content);
        redis.setbit("copy:bits", (1L << 32) - 1, true);
        Path export = directory.resolve("export.jsonl");
        quorate("export", export.toString(), "--prefix", "copy:");
        assertThat(redis.del("copy:string", "copy:list", "copy:bits")).isEqualTo(3);
        String text = "v".repeat(2 << 20);
        Files.writeString(export, "{\"key\":\"copy:text\",\"value\":\"" + text + "\"}", StandardOpenOption.APPEND);
        quorate("import", export.toString());

        assertHolds("copy:string", value);
        assertHolds("copy:text", Value.json(text));
        assertThat(Arrays.mismatch(redis.lpop(list), content)).isEqualTo(-1);
        assertThat(redis.getbit("copy:bits", (1L << 32) - 1)).isTrue();
        Path file = directory.resolve("value");
        quorate("get", "copy:string", "--file", file.toString());
        assertThat(Arrays.mismatch(Files.readAllBytes(file), content)).isEqualTo(-1);
    }

    @Test
    void aFolderIsImportedAgain(@TempDir Path directory) {
        client.put(Bytes.utf8("folder"), value).orThrow();
        String folder = directory.resolve("all").toString();
        quorate("export", "--folder", folder, "--prefix", "folder");
        assertThat(redis.del("folder")).isOne();
        quorate("import", "--folder", folder);
        assertHolds("folder", value);
    }

    private void quorate(String... arguments) {
        Quorate.Ended ended = Quorate.run(
                Map.of(),
                Stream.concat(Stream.of(arguments), Stream.of("--controller", cluster.address("c1")))
                        .toList());
        assertThat(ended.exitCode()).as(ended.output()).isZero();
    }
}
