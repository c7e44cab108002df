package io.quorate.server.redis.command;

import io.quorate.api.Bytes;
import io.quorate.api.ScanDetail;
import io.quorate.core.scan.CountScan;
import io.quorate.server.redis.execution.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Caches the cluster's key count. Some clients request it on every connection and then ignore it, so a slow count runs
 * at most a tenth of the time, and only the first client waits for it. Confined to the event loop.
 */
public final class KeyCount {
    public static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int IDLE_FACTOR = 10;

    /** @param expiring the number of keys with a TTL */
    public record Count(long keys, long expiring) {}

    private final LongSupplier nanos;
    private final List<Consumer<Optional<Count>>> waiting = new ArrayList<>();
    private Optional<Count> known = Optional.empty();
    private boolean isCounting;
    private long tookNanos;
    private long endedNanos;

    public KeyCount(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Counts the keys without a time limit. On failure, returns the previous count, if any. */
    public void count(Cluster cluster, Consumer<Optional<Count>> callback) {
        long startNanos = nanos.getAsLong();
        CountScan scan = new CountScan(cluster.map().partitions(), Bytes.EMPTY, ScanDetail.KEYS);
        cluster.scan(scan, () -> {
            endedNanos = nanos.getAsLong();
            tookNanos = endedNanos - startNanos;
            if (scan.failure().isEmpty()) {
                known = Optional.of(new Count(scan.count(), scan.expiring()));
            }
            callback.accept(known);
        });
    }

    /** Returns a possibly stale count; empty if none is available within the request timeout. */
    public void recent(Cluster cluster, Consumer<Optional<Count>> callback) {
        boolean isSlow = tookNanos > QUICK_NANOS;
        if (!isCounting && (!isSlow || nanos.getAsLong() - endedNanos >= IDLE_FACTOR * tookNanos)) {
            isCounting = true;
            count(cluster, this::counted);
        }
        if (!isCounting || (isSlow && known.isPresent())) {
            callback.accept(known);
            return;
        }
        waiting.add(callback);
        cluster.after(cluster.settings().requestTimeoutMillis(), () -> {
            if (waiting.remove(callback)) {
                callback.accept(known);
            }
        });
    }

    private void counted(Optional<Count> now) {
        isCounting = false;
        List<Consumer<Optional<Count>>> waiters = List.copyOf(waiting);
        waiting.clear();
        waiters.forEach(each -> each.accept(now));
    }
}
