package io.quorate.benchmarks.search;

import io.quorate.benchmarks.stores.ProcessStats;
import io.quorate.platform.threads.Pause;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Waits for servers to finish their work, and times it. */
final class Waiting {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(10);
    private static final Duration IDLE_WINDOW = Duration.ofSeconds(2);
    private static final double IDLE_CORES = 0.1;

    private Waiting() {}

    static double seconds(Runnable work) {
        long startNanos = System.nanoTime();
        work.run();
        return (System.nanoTime() - startNanos) / 1e9;
    }

    static void pause(Duration duration) {
        if (!Pause.millis(duration.toMillis())) {
            throw new IllegalStateException("Interrupted.");
        }
    }

    static void until(String goal, Duration interval, BooleanSupplier isReached) {
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        while (!isReached.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new IllegalStateException("Waited %d minutes for %s.".formatted(TIMEOUT.toMinutes(), goal));
            }
            pause(interval);
        }
    }

    /** Repeats a search while the server asks for that, and returns the seconds until it has succeeded. */
    static double untilAnswered(Jedis redis, Runnable search) {
        redis.getConnection().setSoTimeout((int) TIMEOUT.toMillis());
        return seconds(() -> until("a search to succeed", RETRY_INTERVAL, () -> {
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
    static double untilIdle(Supplier<List<ProcessHandle>> servers) {
        return seconds(() -> until("the servers to become idle", Duration.ZERO, () -> isIdle(servers.get())))
                - IDLE_WINDOW.toSeconds();
    }

    private static boolean isIdle(List<ProcessHandle> servers) {
        long beforeMicros = cpuMicros(servers);
        pause(IDLE_WINDOW);
        return cpuMicros(servers) - beforeMicros < IDLE_CORES * IDLE_WINDOW.toSeconds() * 1e6;
    }

    private static long cpuMicros(List<ProcessHandle> servers) {
        return servers.stream()
                .mapToLong(ProcessHandle::pid)
                .map(ProcessStats::cpuMicros)
                .sum();
    }
}
