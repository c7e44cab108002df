package io.quorate.core.activity;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.access.Grant;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.CommandEngine;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the request rates of the busiest keys over the last 10 to 20 seconds.
 *
 * <p>Every command is counted at first. The mean distance between samples then doubles with each {@value
 * #SAMPLES_PER_STRIDE} samples of a window, so the cost hardly grows with the load. Not thread-safe.
 */
public final class HotKeys {
    static final int SAMPLES_PER_STRIDE = 256;
    static final long WINDOW_NANOS = 10_000 * Now.NANOS_PER_MILLI;
    private static final int MAX_KEYS_PER_COMMAND = 16;
    private static final int MAX_REPORTED = 64;

    /** What statistics keep of a stored key. They hold hundreds, and no grant has a longer prefix. */
    private static final int MAX_KEPT_BYTES = Grant.MAX_PREFIX_BYTES;

    private static final Bytes ELLIPSIS = Bytes.utf8("…");

    /** @param key the stored key of a client, {@link #shortened} */
    public record HotKey(Bytes key, int partition) {}

    /** Commands per second, highest first. */
    public record Rates(Map<HotKey, Double> keys, Map<Integer, Double> partitions) {}

    private record Window(long startNanos, FrequentItems<HotKey> keys, FrequentItems<Integer> partitions) {
        Window(long startNanos) {
            this(startNanos, new FrequentItems<>(), new FrequentItems<>());
        }
    }

    private final CommandEngine engine;
    private final IntUnaryOperator randomBelow;
    private Window previous;
    private Window current;
    private int samples;
    private int stride = 1;

    /** The number of commands to skip before the next sample. */
    private int skipped;

    /** It never changes in a cluster, and creating it costs more than a sample. */
    private @Nullable Partitioning partitioning;

    /** @param randomBelow returns a random number from 0 up to, but excluding, its argument */
    public HotKeys(CommandEngine engine, IntUnaryOperator randomBelow, long nowNanos) {
        this.engine = engine;
        this.randomBelow = randomBelow;
        this.previous = new Window(nowNanos);
        this.current = new Window(nowNanos);
    }

    /** Returns a stored key, or the start of a long one and an ellipsis. It does not divide a character of UTF-8. */
    public static Bytes shortened(Bytes key) {
        if (key.length() <= MAX_KEPT_BYTES) {
            return key;
        }
        int end = MAX_KEPT_BYTES;
        while (end > MAX_KEPT_BYTES - 3 && (key.at(end) & 0xc0) == 0x80) {
            end--;
        }
        byte[] start = new byte[end + ELLIPSIS.length()];
        key.slice(0, end).copyTo(start, 0);
        ELLIPSIS.copyTo(start, end);
        return Bytes.wrap(start);
    }

    /** Starts a new window if it is time. Call about once a second. */
    public void tick(long nowNanos) {
        if (nowNanos - current.startNanos() >= WINDOW_NANOS) {
            previous = current;
            current = new Window(nowNanos);
            samples = 0;
            stride = 1;
            skipped = 0;
        }
    }

    public void count(ClientRequest request, ClusterMap map) {
        int commands = map.partitions() == 0 ? 0 : RequestCommands.count(request);
        while (skipped < commands) {
            partitioning = partitioning == null ? map.partitioning() : partitioning;
            if (!RequestCommands.isMaintenance(request)) {
                sample(RequestCommands.keys(engine, request, skipped), request.partition(partitioning), partitioning);
            }
            if (++samples % SAMPLES_PER_STRIDE == 0) {
                stride *= 2;
            }
            // A fixed distance could fall into step with a periodic load.
            skipped += 1 + randomBelow.applyAsInt(2 * stride - 1);
        }
        skipped -= commands;
    }

    private void sample(List<Bytes> keys, int partition, Partitioning partitions) {
        List<Bytes> distinct = keys.size() == 1
                ? keys
                : keys.stream().distinct().limit(MAX_KEYS_PER_COMMAND).toList();
        for (Bytes key : distinct) {
            current.keys().add(new HotKey(shortened(key), partitions.of(key)), stride);
        }
        current.partitions().add(partition, stride);
    }

    public Rates rates(long nowNanos) {
        double seconds = Math.max(1, (nowNanos - previous.startNanos()) / 1e9);
        return new Rates(
                FrequentItems.rates(previous.keys(), current.keys(), seconds, MAX_REPORTED),
                FrequentItems.rates(previous.partitions(), current.partitions(), seconds, MAX_REPORTED));
    }
}
