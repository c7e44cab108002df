package io.quorate.benchmarks.search;

import io.quorate.acceptance.harness.Polling;
import io.quorate.benchmarks.stores.Store;
import java.time.Duration;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Waits for servers to finish their work, and times it. */
final class Waiting {
    static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(10);
    private static final Duration IDLE_WINDOW = Duration.ofSeconds(2);

    private Waiting() {}

    static double seconds(Runnable work) {
        long startNanos = System.nanoTime();
        work.run();
        return (System.nanoTime() - startNanos) / 1e9;
    }

    /** Repeats a search while the server asks for that, and returns the seconds until it has succeeded. */
    static double untilAnswered(Jedis redis, Runnable search) {
        redis.getConnection().setSoTimeout((int) TIMEOUT.toMillis());
        return seconds(() -> Polling.require("a search to succeed", TIMEOUT, RETRY_INTERVAL, () -> {
            try {
                search.run();
                return true;
            } catch (JedisDataException error) {
                if (!String.valueOf(error.getMessage()).startsWith("TRYAGAIN")) {
                    throw error;
                }
                return false;
            }
        }));
    }

    /** Returns the seconds for which the servers have continued to work, on merges and compactions, for example. */
    static double untilIdle(Store store) {
        return seconds(() ->
                        Polling.require("idle servers", TIMEOUT, Duration.ZERO, () -> store.isIdleFor(IDLE_WINDOW)))
                - IDLE_WINDOW.toSeconds();
    }
}
