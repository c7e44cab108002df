package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.MixedReleaseCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisConnectionException;

/**
 * A Redis client that sends commands to its own keys and checks every reply. Like a client behind a load
 * balancer, it uses another worker while its preferred one is not ready. One thread runs it; any may read its counts.
 */
@SuppressWarnings("deprecation")
final class RedisLoad implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 60_000;

    /** Long enough that the list soon has several pages. */
    private static final String ELEMENT = "x".repeat(512);

    private final MixedReleaseCluster cluster;
    private final String preferred;
    private final Map<String, Long> counters = new HashMap<>();
    private final AtomicInteger rounds = new AtomicInteger();
    private String worker;
    private Jedis redis;

    /** For each counter, the increments without a reply since its last reply. */
    private final Map<String, Integer> unanswered = new HashMap<>();

    RedisLoad(MixedReleaseCluster cluster, String preferred) {
        this.cluster = cluster;
        this.preferred = preferred;
        this.worker = preferred;
        this.redis = connect(cluster, preferred);
    }

    static Jedis connect(MixedReleaseCluster cluster, String worker) {
        return new Jedis("127.0.0.1", cluster.redisPort(worker), TIMEOUT_MILLIS);
    }

    /** Sends each kind of command once. Throws if a reply is an error or has the wrong value. */
    void runRound() {
        try {
            if (!worker.equals(preferred) && cluster.isReady(preferred)) {
                moveTo(preferred);
            }
            increment("incr", key -> redis.incr(key));
            increment("append", key -> redis.append(key, "x"));
            increment("list", key -> redis.rpush(key, ELEMENT));
            increment("script", key -> (Long) redis.eval("return redis.call('HINCRBY', KEYS[1], 'n', 1)", 1, key));
            increment("multi", key -> incrementInTransaction(key, "{" + key + "}text"));
            increment("spanning", key -> incrementInTransaction(key, inAnotherPartition(key)));
            String value = Integer.toString(rounds.get());
            assertThat(redis.set(key("set"), value)).isEqualTo("OK");
            assertThat(redis.get(key("set"))).isEqualTo(value);
            assertThat(redis.mset(key("a"), value, key("b"), value)).isEqualTo("OK");
            assertThat(redis.mget(key("a"), key("b"))).containsExactly(value, value);
            rounds.incrementAndGet();
        } catch (JedisConnectionException broken) {
            assertThat(cluster.isRestarting(worker))
                    .as("%s is being restarted: %s", worker, broken)
                    .isTrue();
            moveTo(worker.equals("w4") ? "w3" : "w4");
        }
    }

    private static String inAnotherPartition(String key) {
        return IntStream.range(0, 100)
                .mapToObj(number -> key + number)
                .filter(other -> ClusterUnderTest.partition(other, MixedReleaseCluster.PARTITIONS)
                        != ClusterUnderTest.partition(key, MixedReleaseCluster.PARTITIONS))
                .findFirst()
                .orElseThrow();
    }

    private long incrementInTransaction(String counter, String text) {
        Transaction transaction = redis.multi();
        transaction.incr(counter);
        transaction.append(text, "x");
        List<Object> replies = transaction.exec();
        assertThat(replies.getLast()).isEqualTo(replies.getFirst());
        return (Long) replies.getFirst();
    }

    /** The reply must be the next number. Only an increment without a definite reply may have been applied unseen. */
    private void increment(String name, ToLongFunction<String> command) {
        long next = counters.getOrDefault(name, 0L) + 1;
        int uncertain = unanswered.merge(name, 1, Integer::sum) - 1;
        long reply = command.applyAsLong(key(name));
        assertThat(reply).as(name).isBetween(next, next + uncertain);
        unanswered.remove(name);
        counters.put(name, reply);
    }

    private String key(String name) {
        return "redis-" + preferred + "-" + name;
    }

    private void moveTo(String next) {
        close();
        worker = next;
        redis = connect(cluster, next);
    }

    String worker() {
        return worker;
    }

    int rounds() {
        return rounds.get();
    }

    @Override
    public void close() {
        try {
            redis.close();
        } catch (JedisConnectionException broken) {
            // Closing flushes, which fails on a broken connection. The socket is closed regardless.
        }
    }
}
