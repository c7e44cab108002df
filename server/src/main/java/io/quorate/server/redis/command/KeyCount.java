package io.quorate.server.redis.command;

import io.quorate.api.Bytes;
import io.quorate.api.ScanDetail;
import io.quorate.core.access.Permissions;
import io.quorate.core.scan.CountScan;
import io.quorate.server.redis.discovery.ServerMode;
import io.quorate.server.redis.execution.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Caches the key counts of all databases. Some clients request them on every connection and then ignore them, so a slow count runs
 * at most a tenth of the time, and only the first client waits for it. Confined to the event loop.
 */
public final class KeyCount {
    public static final long SLOW_THRESHOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int IDLE_FACTOR = 10;

    /** @param expiring the number of keys with a TTL */
    public record Count(int database, long keys, long expiring) {}

    private final LongSupplier nanos;
    private final List<Consumer<Optional<List<Count>>>> waiting = new ArrayList<>();
    private Optional<List<Count>> known = Optional.empty();
    private boolean isCounting;
    private long tookNanos;
    private long endedNanos;

    public KeyCount(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Counts the keys without a time limit. On failure, returns the previous count, if any. */
    public void count(Cluster cluster, Consumer<Optional<List<Count>>> callback) {
        long startNanos = nanos.getAsLong();
        countEach(cluster, List.of(0), new ArrayList<>(), counts -> {
            endedNanos = nanos.getAsLong();
            tookNanos = endedNanos - startNanos;
            known = counts.or(() -> known);
            callback.accept(known);
        });
    }

    /**
     * Counts databases one after another, bypassing the cache; returns empty on failure. Database 0 is followed by all
     * databases that have a marker.
     *
     * @param counted the counts so far, to which the others are added
     */
    static void countEach(
            Cluster cluster, List<Integer> databases, List<Count> counted, Consumer<Optional<List<Count>>> callback) {
        if (databases.isEmpty()) {
            callback.accept(Optional.of(counted));
            return;
        }
        int database = databases.getFirst();
        DatabaseScans scans = new DatabaseScans(
                cluster, database, Permissions.ALL, cluster.settings().slots());
        CountScan scan = new CountScan(scans.partitioning(), Bytes.EMPTY, ScanDetail.KEYS);
        scans.scan(scan, () -> {
            if (scan.failure().isPresent()) {
                callback.accept(Optional.empty());
                return;
            }
            counted.add(new Count(database, scan.count(), scan.expiring()));
            List<Integer> others = database == 0 && cluster.settings().mode() != ServerMode.CLUSTER
                    ? List.copyOf(scans.skipped())
                    : databases.subList(1, databases.size());
            countEach(cluster, others, counted, callback);
        });
    }

    /** Returns a possibly stale count; empty if none is available within the request timeout. */
    public void recent(Cluster cluster, Consumer<Optional<List<Count>>> callback) {
        boolean isSlow = tookNanos > SLOW_THRESHOLD_NANOS;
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

    private void counted(Optional<List<Count>> now) {
        isCounting = false;
        List<Consumer<Optional<List<Count>>>> waiters = List.copyOf(waiting);
        waiting.clear();
        waiters.forEach(each -> each.accept(now));
    }
}
