package io.quorate.server.http.watch;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * All watches of a worker: lets them write in turns, so that neither many watches nor much that is watched holds the
 * event loop up, and bounds what they hold together. Used on the event loop alone.
 */
public final class WatchScheduler {
    /** The most watches that may be open at once. */
    static final int MAX_WATCHES = 256;

    /** The most partitions of all watches together, as each of them always has a request under way. */
    static final int MAX_PARTITIONS = 16_384;

    /** The most bytes of changes that all watches together keep for their clients. */
    private static final long MAX_BUFFERED_BYTES = 32L << 20;

    /** About how many bytes are written in one turn of the event loop. */
    private static final int BYTES_PER_ITERATION = 256 << 10;

    private static final int TICK_MILLIS = 250;

    private final Vertx vertx;
    private final Context context;
    private final WatchMetrics metrics;
    private final Set<OpenWatch> watches = new LinkedHashSet<>();
    private final Set<OpenWatch> writable = new LinkedHashSet<>();
    private int partitions;
    private int requestsInFlight;
    private long bufferedBytes;
    private boolean isScheduled;
    private long timer = -1;

    public WatchScheduler(Vertx vertx, Context context, WatchMetrics metrics) {
        this.vertx = vertx;
        this.context = context;
        this.metrics = metrics;
    }

    /** Whether a watch of so many partitions may begin. Requests still under way for watches that ended count, too. */
    boolean hasCapacityFor(int more) {
        return watches.size() < MAX_WATCHES && Math.max(partitions, requestsInFlight) + more <= MAX_PARTITIONS;
    }

    int size() {
        return watches.size();
    }

    void add(OpenWatch watch) {
        watches.add(watch);
        partitions += watch.partitions();
        metrics.open(watches.size());
        if (timer < 0) {
            timer = vertx.setPeriodic(TICK_MILLIS, _ -> tick());
        }
        watch.advance();
    }

    void remove(OpenWatch watch) {
        if (watches.remove(watch)) {
            partitions -= watch.partitions();
            writable.remove(watch);
            metrics.open(watches.size());
        }
    }

    /** Counts requests that a watch sent, or with a negative number requests that were answered. */
    void requestsInFlight(int difference) {
        requestsInFlight += difference;
    }

    /** Counts bytes that a watch keeps, or with a negative number bytes that it has let go. */
    void addBufferedBytes(long difference) {
        bufferedBytes += difference;
    }

    /** Whether watches may keep further changes. */
    boolean canBuffer() {
        return bufferedBytes < MAX_BUFFERED_BYTES;
    }

    void written(int changes) {
        metrics.written(changes);
    }

    /** Lets a watch write in the next turn, as it may have something to write. */
    void scheduleWrite(OpenWatch watch) {
        writable.add(watch);
        if (!isScheduled) {
            isScheduled = true;
            context.runOnContext(_ -> writeRound());
        }
    }

    private void writeRound() {
        isScheduled = false;
        int left = BYTES_PER_ITERATION;
        for (OpenWatch watch : List.copyOf(writable)) {
            if (left <= 0) {
                break;
            }
            left -= write(watch);
        }
        if (!writable.isEmpty() && !isScheduled) {
            isScheduled = true;
            context.runOnContext(_ -> writeRound());
        }
    }

    private int write(OpenWatch watch) {
        writable.remove(watch);
        try {
            int written = watch.write();
            if (written > 0) {
                writable.add(watch);
            }
            return written;
        } catch (RuntimeException failure) {
            watch.failed(failure);
            return 0;
        }
    }

    private void tick() {
        if (watches.isEmpty()) {
            vertx.cancelTimer(timer);
            timer = -1;
        } else {
            List.copyOf(watches).forEach(OpenWatch::tick);
        }
    }
}
