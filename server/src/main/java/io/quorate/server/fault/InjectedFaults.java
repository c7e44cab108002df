package io.quorate.server.fault;

import java.util.concurrent.TimeUnit;

/**
 * Faults of the whole machine, staged for a test. Only {@code quorate test-host} sets them, so in any other process the
 * clock is the system's and nothing is cut. Thread-safe.
 */
public final class InjectedFaults {
    private static volatile long clockAdvanceMillis;
    private static volatile boolean cut;

    private InjectedFaults() {}

    /** Sets both clocks so far ahead of the system's, as if that time had passed in an instant. */
    public static void advanceClocks(long millis) {
        clockAdvanceMillis = millis;
    }

    public static long wallMillis() {
        return System.currentTimeMillis() + clockAdvanceMillis;
    }

    public static long monotonicNanos() {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(clockAdvanceMillis);
    }

    /** Cuts a worker off from all other processes, though not from its clients; or ends that. */
    public static void cut(boolean isolate) {
        cut = isolate;
    }

    public static boolean isPartitioned() {
        return cut;
    }
}
