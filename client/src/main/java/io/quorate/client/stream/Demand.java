package io.quorate.client.stream;

/** How many events a subscriber still wants; thread-safe. */
final class Demand {
    private long outstanding;
    private boolean closed;

    /** Adds to what is wanted; more than can be counted is without end. */
    synchronized void add(long more) {
        long sum = outstanding + more;
        outstanding = sum < 0 ? Long.MAX_VALUE : sum;
        notifyAll();
    }

    /** Waits until one is wanted, and counts it; false once it is closed. */
    synchronized boolean take() throws InterruptedException {
        while (outstanding == 0 && !closed) {
            wait();
        }
        if (!closed && outstanding < Long.MAX_VALUE) {
            outstanding--;
        }
        return !closed;
    }

    /** Ends the demand and every wait for it. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }
}
