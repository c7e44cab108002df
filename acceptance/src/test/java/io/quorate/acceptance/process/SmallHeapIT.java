package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/** Writes ten times a worker's memory in large values, and then many small ones. */
class SmallHeapIT {
    /** Leaves about 15 MiB for recently written keys. */
    private static final String HEAP = "96m";

    private static final int LARGE_VALUES = 160;
    private static final int BATCHES = 600;
    private static final int SMALL_VALUES_EACH = 128;
    private static final int PIPELINED_VALUES = 1_000;
    private static final int REDIS_TIMEOUT_MILLIS = 30_000;
    private static final String NO_BACKLOG = "quorate_store_backlog_ratio 0.0\n";

    @Test
    void a_worker_with_a_small_heap_keeps_accepting_large_and_small_values() {
        try (ClusterUnderTest cluster = ClusterUnderTest.withHeap("small-heap", HEAP)) {
            String large = "x".repeat((1 << 20) - 100);
            for (int i = 0; i < LARGE_VALUES; i++) {
                written(cluster, "{\"op\":\"put\",\"key\":\"large-" + i + "\",\"value\":\"" + large + "\"}");
            }
            for (int i = 0; i < BATCHES; i++) {
                int batch = i;
                written(
                        cluster,
                        IntStream.range(0, SMALL_VALUES_EACH)
                                .mapToObj(each -> "{\"op\":\"put\",\"key\":\"small-" + batch + "-" + each
                                        + "\",\"value\":\"0123456789\"}")
                                .collect(Collectors.joining(",")));
            }

            assertThat(cluster.read("w1", "large-0").text("value")).isEqualTo(large);
            assertThat(cluster.read("w1", "small-0-0").text("value")).isEqualTo("0123456789");
        }
    }

    @Test
    @Tag("extended")
    @Tag("alone")
    void a_bulk_load_is_throttled_until_the_store_has_caught_up() {
        try (ClusterUnderTest cluster = ClusterUnderTest.withHeap("bulk-load", HEAP);
                Jedis redis = new Jedis("127.0.0.1", cluster.redisPort("w1"), REDIS_TIMEOUT_MILLIS)) {
            redis.select(1);
            AtomicInteger keys = new AtomicInteger();
            await().pollInterval(Duration.ofMillis(1))
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> {
                        try (Pipeline pipeline = redis.pipelined()) {
                            for (int i = 0; i < PIPELINED_VALUES; i++) {
                                pipeline.set("key-" + keys.incrementAndGet(), "x".repeat(4_000));
                            }
                        }
                        assertThat(cluster.get("w1", "/metrics").body())
                                .containsPattern("quorate_writes_throttled_total [1-9]")
                                .doesNotContain(NO_BACKLOG);
                    });

            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() ->
                            assertThat(cluster.get("w1", "/metrics").body()).contains(NO_BACKLOG));
            assertThat(redis.dbSize()).isEqualTo(keys.get());
        }
    }

    /** A worker that is short of memory applies backpressure, so the batch is retried. */
    private static void written(ClusterUnderTest cluster, String items) {
        await("a batch is accepted")
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(cluster.post("w1", "/batch", "{\"items\":[" + items + "]}")
                                .json()
                                .findValuesAsString("outcome"))
                        .containsOnly("applied"));
    }
}
