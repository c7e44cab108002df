package io.quorate.node.wiring;

import io.quorate.core.cluster.Now;
import io.quorate.platform.fault.InjectedFaults;
import java.util.function.LongSupplier;

/** The monotonic and wall clocks of a node. */
public interface Clock {
    Now now();

    Clock SYSTEM = of(InjectedFaults::monotonicNanos, InjectedFaults::wallMillis);

    /** A thread that is paused between its readings of the two clocks reads them again, or it would see a clock step. */
    static Clock of(LongSupplier monotonicNanos, LongSupplier wallMillis) {
        int maxReadings = 4;
        long maxPauseNanos = 10 * Now.NANOS_PER_MILLI;
        return () -> {
            for (int reading = 1; ; reading++) {
                long nanos = monotonicNanos.getAsLong();
                long millis = wallMillis.getAsLong();
                if (monotonicNanos.getAsLong() - nanos <= maxPauseNanos || reading == maxReadings) {
                    return new Now(nanos, millis);
                }
            }
        };
    }
}
