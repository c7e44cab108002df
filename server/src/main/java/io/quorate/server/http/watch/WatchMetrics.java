package io.quorate.server.http.watch;

import java.util.concurrent.atomic.LongAdder;

/** How many watches there are, and what they were shown; written on the event loop, read from any thread. */
public final class WatchMetrics {
    private volatile int open;
    private final LongAdder changes = new LongAdder();

    void open(int now) {
        open = now;
    }

    void written(int more) {
        changes.add(more);
    }

    /** How many watches are open. */
    public int open() {
        return open;
    }

    /** How many changes were written to watches since the start. */
    public long changes() {
        return changes.sum();
    }
}
