package io.quorate.client.stream;

/** The outstanding demand of a subscriber. Thread-safe. */
final class Demand {
    private long outstanding;
    private boolean closed;

    /** Adds demand, saturating at {@link Long#MAX_VALUE}, which means unbounded. */
    synchronized void add(long more) {
        long sum = outstanding + more;
        outstanding = sum < 0 ? Long.MAX_VALUE : sum;
        notifyAll();
    }

    /** Blocks until there is demand, and consumes one unit. Returns false once closed. */
    synchronized boolean take() throws InterruptedException {
        while (outstanding == 0 && !closed) {
            wait();
        }
        if (!closed && outstanding < Long.MAX_VALUE) {
            outstanding--;
        }
        return !closed;
    }

    /** Wakes any waiting thread. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }
}
