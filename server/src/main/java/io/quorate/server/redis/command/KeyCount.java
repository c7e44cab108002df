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
 * How many keys the cluster has. Some clients ask on every connection and make nothing of the answer. So a slow count
 * runs at most a tenth of the time, and only the first client waits for it. Used on the event loop only.
 */
public final class KeyCount {
    public static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int IDLE_FACTOR = 10;

    /** @param expiring those of them that do not exist until they are deleted */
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

    /** Counts them, however long it takes; answers the last number if that fails, empty when there is none. */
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

    /** Answers a number that may be of a while ago; empty when none was found within the time of a request. */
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
