package io.quorate.simulation.machine;

import io.quorate.core.cluster.Now;

/** A machine's clocks: the monotonic clock drifts, and the wall clock can jump. */
public final class SimulatedClock {
    /** The maximum drift of a monotonic clock that leases tolerate, in parts per million. */
    public static final long MAX_DRIFT_PPM = 10_000;

    private final Timeline time;
    private long originNanos;
    private long originLocalNanos;
    private long ppm;
    private long wallOffsetMillis;

    public SimulatedClock(Timeline time) {
        this.time = time;
    }

    public Now now() {
        return new Now(nanos(), time.now().wallMillis() + wallOffsetMillis);
    }

    private long nanos() {
        long elapsed = time.nanos() - originNanos;
        return originLocalNanos + elapsed + elapsed / 1_000 * ppm / 1_000;
    }

    /** Returns real time until the monotonic clock reaches the value, at least 1 ns. */
    public long until(long localNanos) {
        long left = localNanos - nanos();
        return left <= 0 ? 1 : (long) (left / (1 + ppm / 1e6)) + 1;
    }

    /** Sets the drift of the monotonic clock; negative values make it slow. */
    public void drift(long driftPpm) {
        long local = nanos();
        originNanos = time.nanos();
        originLocalNanos = local;
        ppm = driftPpm;
    }

    /** Sets the offset of the wall clock from real time. */
    public void wallOffset(long millis) {
        wallOffsetMillis = millis;
        time.recordClockStep();
    }
}
