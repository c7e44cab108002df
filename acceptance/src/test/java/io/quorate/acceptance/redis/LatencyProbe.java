package io.quorate.acceptance.redis;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Jedis;

/** Times durable writes to one database, one after another. */
final class LatencyProbe implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(2);
    private static final int TIMEOUT_MILLIS = 30_000;

    private record Sample(long startMillis, long endMillis) {}

    private final Queue<Sample> samples = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> writer;
    private volatile boolean isClosed;

    LatencyProbe(int port, int database) {
        writer = CompletableFuture.runAsync(() -> write(port, database));
    }

    private void write(int port, int database) {
        try (Jedis redis = new Jedis("127.0.0.1", port, TIMEOUT_MILLIS)) {
            redis.select(database);
            while (!isClosed) {
                long start = System.currentTimeMillis();
                redis.incr("probe");
                samples.add(new Sample(start, System.currentTimeMillis()));
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    /** Describes the writes that overlapped the last milliseconds. */
    String summary(long millis) {
        long from = System.currentTimeMillis() - millis;
        long[] sorted = samples.stream()
                .filter(each -> each.endMillis() >= from)
                .mapToLong(each -> each.endMillis() - each.startMillis())
                .sorted()
                .toArray();
        return sorted.length == 0
                ? "no other writes"
                : "%d other writes, p99 %d ms, maximum %d ms"
                        .formatted(sorted.length, sorted[sorted.length * 99 / 100], sorted[sorted.length - 1]);
    }

    /** Throws if a write has failed. */
    @Override
    public void close() {
        isClosed = true;
        writer.join();
    }
}
