package io.quorate.acceptance.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.PortBlock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/** What rtpengine and rspamd ask of the one address that they are given, replayed at each worker of the profile. */
@SuppressWarnings("deprecation")
@Tag("extended")
class PrintedAddressIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String HOST = "127.0.0.1";
    private static final int TOKENS = 3_500;

    /** A step of a periodic job, which keeps its cursor in a key. It returns the next cursor and the keys that it saw. */
    private static final String EXPIRY_STEP = """
            local from = tonumber(redis.call('GET', 'progress') or '0')
            local page = redis.call('SCAN', from, 'MATCH', 'RS*_*', 'COUNT', 1000)
            for _, token in ipairs(page[2]) do redis.call('EXPIRE', token, 86400) end
            redis.call('SET', 'progress', tostring(tonumber(page[1])))
            return {tonumber(page[1]), #page[2]}""";

    private final int ports = PortBlock.free();

    private Jedis connect(int offset) {
        return new Jedis(HOST, ports + offset, (int) TIMEOUT.toMillis());
    }

    @Test
    void programsWithOneAddressDoTheirJobsAtAnyWorker() {
        try (ClusterUnderTest cluster = ClusterUnderTest.inOneProcess(
                "printed-address",
                "--redis-profile",
                "--partitions=8",
                "--redis-port=" + ports,
                "--sentinel-port=" + (ports + 100))) {
            int workers = cluster.workers().size();
            storeAndRestoreCalls(workers);
            readCallsFromReplicas(workers);
            expireAndDumpTokens(workers);
        }
    }

    private void storeAndRestoreCalls(int workers) {
        for (int worker = 0; worker < workers; worker++) {
            try (Jedis redis = connect(worker)) {
                redis.select(1);
                redis.setex("call" + worker, 86_400, "{}");
                assertThat(redis.info()).contains("role:master").doesNotContain("role:slave");
                assertThat(redis.keys("*")).hasSize(worker + 1);
            }
        }
    }

    private void readCallsFromReplicas(int workers) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            try (Jedis sentinel = connect(100)) {
                assertThat(sentinel.sentinelReplicas("mymaster"))
                        .hasSize(workers - 1)
                        .allSatisfy(listed -> {
                            try (Jedis replica = connect(Integer.parseInt(listed.getOrDefault("port", "")) - ports)) {
                                assertThat(replica.role()).first().isEqualTo("slave");
                                replica.select(1);
                                assertThat(replica.get("call0")).isEqualTo("{}");
                            }
                        });
            }
        });
    }

    private void expireAndDumpTokens(int workers) {
        try (Jedis redis = connect(0);
                Pipeline learning = redis.pipelined()) {
            IntStream.range(0, TOKENS).forEach(token -> learning.hincrBy("RS_" + token, "S", 1));
            // Release 0.5.0 left such a cursor behind.
            learning.set("progress", "2280449133476129305742191836421937");
        }
        List<Object> pageSizes = new ArrayList<>();
        for (long cursor = -1; cursor != 0 && pageSizes.size() < 10; ) {
            try (Jedis redis = connect(pageSizes.size() % workers)) {
                List<?> step = (List<?>) redis.eval(EXPIRY_STEP);
                cursor = (Long) step.getFirst();
                pageSizes.add(step.getLast());
            }
        }
        assertThat(pageSizes).containsExactly(1_000L, 1_000L, 1_000L, 500L);

        Map<String, Integer> dumped = new HashMap<>();
        int cursor = 0;
        for (int page = 0; page == 0 || (cursor != 0 && page < 20); page++) {
            try (Jedis redis = connect(page % workers)) {
                ScanResult<String> found = redis.scan(
                        Integer.toString(cursor),
                        new ScanParams().match("RS*_*").count(500));
                found.getResult().forEach(token -> dumped.merge(token, 1, Integer::sum));
                cursor = Integer.parseInt(found.getCursor());
                assertThat(redis.ttl("RS_" + (TOKENS - 1))).isPositive();
            }
        }
        assertThat(dumped.values()).hasSize(TOKENS).containsOnly(1);
    }
}
