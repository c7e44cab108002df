package io.quorate.acceptance.process;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** Redis clients that increment one counter and reconnect to the next worker after a failure. Thread-safe. */
@SuppressWarnings("deprecation")
final class RedisCounting {
    private final String key;
    private final List<Integer> ports;
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong undecided = new AtomicLong();
    private volatile boolean stopped;

    RedisCounting(String key, List<Integer> ports) {
        this.key = key;
        this.ports = ports;
    }

    /** Increments until stopped. */
    void run(int client) {
        int next = client;
        while (!stopped) {
            int port = ports.get(next++ % ports.size());
            try (Jedis jedis = new Jedis(
                    new HostAndPort("127.0.0.1", port),
                    DefaultJedisClientConfig.builder().timeoutMillis(10_000).build())) {
                while (!stopped) {
                    add(jedis);
                }
            } catch (JedisConnectionException lost) {
                undecided.incrementAndGet();
            }
        }
    }

    private void add(Jedis jedis) {
        try {
            jedis.incr(key);
            acknowledged.incrementAndGet();
        } catch (JedisDataException refused) {
            String reported = String.valueOf(refused.getMessage());
            if (reported.startsWith("UNKNOWN ")) {
                undecided.incrementAndGet();
            } else if (!reported.startsWith("NOREPLICAS ") && !reported.startsWith("TRYAGAIN ")) {
                throw refused;
            }
        }
    }

    void stop() {
        stopped = true;
    }

    long acknowledged() {
        return acknowledged.get();
    }

    /** Returns the number of increments with an unknown outcome. */
    long undecided() {
        return undecided.get();
    }
}
