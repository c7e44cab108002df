package io.quorate.platform.fault;

import java.util.concurrent.TimeUnit;

/**
 * Machine-wide faults injected by tests. Only {@code quorate test-host} sets them; every other process uses the system
 * clocks and is never partitioned. Thread-safe.
 */
public final class InjectedFaults {
    private static volatile long clockAdvanceMillis;
    private static volatile boolean partitioned;

    private InjectedFaults() {}

    /** Sets both clocks {@code millis} ahead of the system clocks, as if that time had passed instantly. */
    public static void advanceClocks(long millis) {
        clockAdvanceMillis = millis;
    }

    public static long wallMillis() {
        return System.currentTimeMillis() + clockAdvanceMillis;
    }

    public static long monotonicNanos() {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(clockAdvanceMillis);
    }

    /** Starts or heals a network partition between this worker and all other nodes. Clients still reach it. */
    public static void setPartitioned(boolean isolate) {
        partitioned = isolate;
    }

    public static boolean isPartitioned() {
        return partitioned;
    }
}
