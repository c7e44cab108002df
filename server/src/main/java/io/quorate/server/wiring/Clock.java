package io.quorate.server.wiring;

import io.quorate.core.cluster.Now;
import io.quorate.server.fault.InjectedFaults;

/** The clocks of a process. */
public interface Clock {
    /** The time at this moment. */
    Now now();

    /** The machine's clocks. */
    Clock SYSTEM = () -> new Now(InjectedFaults.monotonicNanos(), InjectedFaults.wallMillis());
}
