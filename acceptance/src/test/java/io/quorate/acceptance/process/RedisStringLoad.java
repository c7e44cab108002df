package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.MixedReleaseCluster;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToLongFunction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * A Redis client that sends string commands to its own keys and checks every reply. Like a client behind a load
 * balancer, it uses another worker while its preferred one is not ready. One thread runs it; any may read its counts.
 */
@SuppressWarnings("deprecation")
final class RedisStringLoad implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 60_000;

    /**
     * Until the upgrade ends, a write's outcome is unknown if a deposed leader is too slow to report it, as on an
     * overloaded machine. A defect in leader transfers would affect far more writes.
     */
    private static final int MAX_UNKNOWN = 2;

    private final MixedReleaseCluster cluster;
    private final Path earlier;
    private final String preferred;
    private final Map<String, Long> counters = new HashMap<>();
    private final AtomicInteger rounds = new AtomicInteger();
    private final AtomicInteger reconnections = new AtomicInteger();
    private String worker;
    private Jedis redis;
    private int unknown;

    /** For each counter, the increments without a reply since its last reply. */
    private final Map<String, Integer> unanswered = new HashMap<>();

    RedisStringLoad(MixedReleaseCluster cluster, Path earlier, String preferred) {
        this.cluster = cluster;
        this.earlier = earlier;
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
            increment("multi", this::incrementInTransaction);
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
        } catch (JedisDataException error) {
            if (!isCausedByOverload(String.valueOf(error.getMessage()))) {
                throw error;
            }
        }
    }

    /** The earlier release also passes on the rejections of a leader whose followers are slow. */
    private boolean isCausedByOverload(String error) {
        return error.startsWith("UNKNOWN")
                ? ++unknown <= MAX_UNKNOWN
                : cluster.runs(worker, earlier) && (error.startsWith("NOREPLICAS") || error.startsWith("TRYAGAIN"));
    }

    private long incrementInTransaction(String key) {
        Transaction transaction = redis.multi();
        transaction.incr("{" + key + "}count");
        transaction.append("{" + key + "}text", "x");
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
        reconnections.incrementAndGet();
    }

    String worker() {
        return worker;
    }

    int rounds() {
        return rounds.get();
    }

    /** How often the client has moved to another worker. */
    int reconnections() {
        return reconnections.get();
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
