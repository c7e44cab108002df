package io.quorate.acceptance.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/** A long request and the event loop compute partitions at the same time, which the simulation's one thread cannot. */
@Tag("extended")
class LongRequestRoutingIT {
    private static final int KEYS = 1_000;
    private static final String SCRIPT = "for n = 1, 200000 do redis.call('EXISTS', KEYS[1] .. n) end";

    @Test
    void keysStayInTheirPartitionsWhileALongRequestRuns() {
        try (ClusterUnderTest cluster = ClusterUnderTest.inOneProcess(
                        "long-routing", "--workers=1", "--replicas=1", "--write-quorum=1");
                Jedis scripts = new Jedis("127.0.0.1", cluster.redisPort("w1"), 120_000);
                Jedis reader = new Jedis("127.0.0.1", cluster.redisPort("w1"), 120_000)) {
            reader.eval("for n = 0, ARGV[1] do redis.call('SET', KEYS[1] .. n, 'value') end", 1, "{d}", "" + KEYS);
            var running = CompletableFuture.runAsync(
                    () -> IntStream.range(0, 3).forEach(_ -> scripts.eval(SCRIPT, 1, "{a}")));
            while (!running.isDone()) {
                try (Pipeline pipeline = reader.pipelined()) {
                    IntStream.range(0, KEYS).forEach(key -> pipeline.get("{d}" + key));
                    assertThat(pipeline.syncAndReturnAll().stream().distinct()).containsExactly("value");
                }
            }
            running.join();
        }
    }
}
