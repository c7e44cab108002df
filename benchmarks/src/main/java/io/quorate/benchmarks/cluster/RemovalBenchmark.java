package io.quorate.benchmarks.cluster;

import io.quorate.benchmarks.load.CollectionType;
import io.quorate.benchmarks.load.LoadResult;
import io.quorate.benchmarks.stores.QuorateStore;
import io.quorate.benchmarks.stores.ResourceUsage;
import io.quorate.benchmarks.wire.Content;
import io.quorate.cli.Pause;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import redis.clients.jedis.Jedis;

/** Measures how the removal of a large list affects other requests to its partition, and the disk space. */
public final class RemovalBenchmark {
    private static final String KEY = "large";

    /** Covers the expiry of a key, which takes up to half a second, and the work that follows a removal. */
    private static final Duration WINDOW = Duration.ofSeconds(3);

    private static final long POLL_MILLIS = 500;
    private static final int SIGNIFICANT_DIGITS = 3;

    /** The suffix of RocksDB's tables. The other files are mostly the write-ahead log, which has a limit of its own. */
    private static final String TABLES = ".sst";

    /** Space counts as returned when less than this share of the list's tables remains. */
    private static final double MAX_REMAINDER = 0.1;

    private enum Removal {
        DEL,
        PEXPIRE,
        SET
    }

    private final QuorateStore cluster;
    private final Content content;
    private final Consumer<String> results;

    public RemovalBenchmark(QuorateStore cluster, Content content, Consumer<String> results) {
        this.cluster = cluster;
        this.content = content;
        this.results = results;
    }

    /** @param spaceTimeout how long to wait for the space of each list */
    public void run(int elements, Duration spaceTimeout) {
        try (Jedis redis = cluster.connect();
                Jedis other = cluster.connect()) {
            probe(other);
            for (Removal removal : Removal.values()) {
                long emptyBytes = DiskUsage.bytes(cluster.data(), TABLES);
                CollectionType.LIST.fill(redis, KEY, elements, content);
                new ResourceUsage(cluster.processes()).awaitIdle();
                LoadResult.Latency before = probe(other);
                long fullBytes = DiskUsage.bytes(cluster.data(), TABLES);
                long startNanos = System.nanoTime();
                CompletableFuture<LoadResult.Latency> during = CompletableFuture.supplyAsync(() -> probe(other));
                double millis = remove(redis, removal);
                results.accept(String.format(
                        Locale.ROOT,
                        "%s of a list of %,d elements took %.1f ms; other requests: %s before, %s during",
                        removal,
                        elements,
                        millis,
                        text(before),
                        text(during.join())));
                if (redis.type(KEY).equals(CollectionType.LIST.toString())) {
                    throw new IllegalStateException("The list still exists after " + removal + ".");
                }
                awaitSpace(emptyBytes, fullBytes, startNanos, spaceTimeout);
            }
        }
    }

    /** Returns the milliseconds that the command took. */
    private static double remove(Jedis redis, Removal removal) {
        long startNanos = System.nanoTime();
        switch (removal) {
            case DEL -> redis.del(KEY);
            case PEXPIRE -> redis.pexpire(KEY, POLL_MILLIS);
            case SET -> redis.set(KEY, "small");
        }
        return (System.nanoTime() - startNanos) / 1e6;
    }

    /** Increments a counter without pauses, so that every stall of the partition shows in the maximum. */
    private static LoadResult.Latency probe(Jedis redis) {
        Histogram nanos = new Histogram(SIGNIFICANT_DIGITS);
        long endNanos = System.nanoTime() + WINDOW.toNanos();
        for (long now = System.nanoTime(); now - endNanos < 0; now = System.nanoTime()) {
            redis.incr("counter");
            nanos.recordValue(System.nanoTime() - now);
        }
        return LoadResult.Latency.of(nanos);
    }

    private static String text(LoadResult.Latency latency) {
        return String.format(Locale.ROOT, "p99 %.1f ms and max %.1f ms", latency.p99() / 1e3, latency.max() / 1e3);
    }

    private void awaitSpace(long emptyBytes, long fullBytes, long startNanos, Duration timeout) {
        long bytes;
        do {
            bytes = DiskUsage.bytes(cluster.data(), TABLES);
        } while (bytes - emptyBytes > MAX_REMAINDER * Math.max(0, fullBytes - emptyBytes)
                && System.nanoTime() - startNanos < timeout.toNanos()
                && Pause.millis(POLL_MILLIS));
        results.accept(String.format(
                Locale.ROOT,
                "  tables of all workers: %,d MiB without the list, %,d MiB with it, %,d MiB after %.0f s; all files: %,d MiB",
                emptyBytes >> 20,
                fullBytes >> 20,
                bytes >> 20,
                (System.nanoTime() - startNanos) / 1e9,
                DiskUsage.bytes(cluster.data(), "") >> 20));
    }
}
