package io.quorate.http.watch;

import java.util.concurrent.atomic.LongAdder;

/** Watch metrics; updated on the event loop and readable from any thread. */
public final class WatchMetrics {
    private volatile int open;
    private final LongAdder changes = new LongAdder();

    void open(int now) {
        open = now;
    }

    void written(int more) {
        changes.add(more);
    }

    /** The number of open watches. */
    public int open() {
        return open;
    }

    /** The number of changes sent to clients since startup. */
    public long changes() {
        return changes.sum();
    }
}
