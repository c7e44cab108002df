package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.api.Bytes;
import io.quorate.api.Value;
import io.quorate.client.QuorateClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** A value of more than 64 MiB, with the smallest heap that allows it and otherwise the default settings. */
@Timeout(300)
@Tag("extended")
class LargestValuesIT {
    private static final int BYTES = 80 << 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void whatTheHeapAllowsPassesThroughRedisAnExportAndTheJavaClient(@TempDir Path directory) {
        byte[] content = new byte[BYTES];
        new Random(1).nextBytes(content);
        byte[] job = Bytes.utf8("job").toArray();
        try (var cluster = ClusterUnderTest.withJavaOptions("largest-values", "-Xmx1g", "--partitions", "1");
                Jedis redis = new Jedis("127.0.0.1", cluster.redisPort("w1"), (int) TIMEOUT.toMillis());
                QuorateClient client = QuorateClient.builder()
                        .address(cluster.address("c1"))
                        .maxResponseBytes(BYTES)
                        .deadline(TIMEOUT)
                        .attemptTimeout(TIMEOUT)
                        .build()) {
            assertThatThrownBy(() -> redis.hset(job, job, new byte[100 << 20])).hasMessageContaining("-Xmx");
            assertThat(redis.hset(job, job, content)).isOne();

            String export = directory.resolve("export.jsonl").toString();
            quorate(cluster, "-Xmx800m", "export", export);
            assertThat(redis.hdel(job, job)).isOne();
            quorate(cluster, "-Xmx1200m", "import", export);
            assertThat(Arrays.mismatch(redis.hget(job, job), content)).isEqualTo(-1);

            Value value = Value.raw(Bytes.wrap(content), "image/x");
            Bytes key = Bytes.utf8("string");
            client.put(key, value).orThrow();
            assertThat(client.get(key).orThrow().orElseThrow().value().equals(value))
                    .isTrue();
        }
    }

    private static void quorate(ClusterUnderTest cluster, String heap, String command, String file) {
        Quorate.Ended ended = Quorate.run(
                Map.of("QUORATE_JAVA_OPTS", heap), List.of(command, file, "--controller", cluster.address("c1")));
        assertThat(ended.exitCode()).as(ended.output()).isZero();
    }
}
