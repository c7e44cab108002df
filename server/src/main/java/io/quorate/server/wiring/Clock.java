package io.quorate.server.wiring;

import io.quorate.core.cluster.Now;
import io.quorate.server.fault.InjectedFaults;

/** The monotonic and wall clocks of a node. */
public interface Clock {
    Now now();

    Clock SYSTEM = () -> new Now(InjectedFaults.monotonicNanos(), InjectedFaults.wallMillis());
}
