package io.quorate.server.fault;

import java.util.concurrent.TimeUnit;

/**
 * Faults of the whole machine, staged for a test. Only {@code quorate test-host} sets them, so in any other process the
 * clock is the system's and nothing is cut. Thread-safe.
 */
public final class Staged {
    private static volatile long aheadMillis;
    private static volatile boolean cut;

    private Staged() {}

    /** Sets both clocks so far ahead of the system's, as if that time had passed in an instant. */
    public static void ahead(long millis) {
        aheadMillis = millis;
    }

    public static long wallMillis() {
        return System.currentTimeMillis() + aheadMillis;
    }

    public static long monotonicNanos() {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(aheadMillis);
    }

    /** Cuts a worker off from all other processes, though not from its clients; or ends that. */
    public static void cut(boolean off) {
        cut = off;
    }

    public static boolean isCut() {
        return cut;
    }
}
