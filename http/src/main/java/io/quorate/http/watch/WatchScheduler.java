package io.quorate.http.watch;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Schedules the writes of a worker's watches round-robin, so that neither many watches nor a busy one can stall the
 * event loop, and limits their combined resources. Confined to the event loop.
 */
public final class WatchScheduler {
    static final int MAX_WATCHES = 256;

    /** The partition limit across all watches; each watched partition always has a request in flight. */
    static final int MAX_PARTITIONS = 16_384;

    /** The limit on undelivered changes across all watches. */
    private static final long MAX_BUFFERED_BYTES = 32L << 20;

    private static final int BYTES_PER_ITERATION = 256 << 10;

    private static final int TICK_MILLIS = 250;

    private final Vertx vertx;
    private final Context context;
    private final WatchMetrics metrics;
    private final Set<WatchStream> watches = new LinkedHashSet<>();
    private final Set<WatchStream> writable = new LinkedHashSet<>();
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

    /** Requests still in flight for closed watches count against the limit too. */
    boolean hasCapacityFor(int more) {
        return watches.size() < MAX_WATCHES && Math.max(partitions, requestsInFlight) + more <= MAX_PARTITIONS;
    }

    int size() {
        return watches.size();
    }

    void add(WatchStream watch) {
        watches.add(watch);
        partitions += watch.partitions();
        metrics.open(watches.size());
        if (timer < 0) {
            timer = vertx.setPeriodic(TICK_MILLIS, _ -> tick());
        }
        watch.advance();
    }

    void remove(WatchStream watch) {
        if (watches.remove(watch)) {
            partitions -= watch.partitions();
            writable.remove(watch);
            metrics.open(watches.size());
        }
    }

    /** Adjusts the count: positive when requests are sent, negative when they complete. */
    void requestsInFlight(int difference) {
        requestsInFlight += difference;
    }

    void addBufferedBytes(long difference) {
        bufferedBytes += difference;
    }

    boolean canBuffer() {
        return bufferedBytes < MAX_BUFFERED_BYTES;
    }

    void written(int changes) {
        metrics.written(changes);
    }

    /** Schedules a watch that may have output for the next event loop iteration. */
    void scheduleWrite(WatchStream watch) {
        writable.add(watch);
        schedule();
    }

    private void schedule() {
        if (!isScheduled && !writable.isEmpty()) {
            isScheduled = true;
            context.runOnContext(_ -> writeRound());
        }
    }

    private void writeRound() {
        isScheduled = false;
        int left = BYTES_PER_ITERATION;
        for (WatchStream watch : List.copyOf(writable)) {
            if (left <= 0) {
                break;
            }
            left -= write(watch);
        }
        schedule();
    }

    private int write(WatchStream watch) {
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
            List.copyOf(watches).forEach(WatchStream::tick);
        }
    }
}
