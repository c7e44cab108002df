package io.quorate.benchmarks.load;

import io.quorate.benchmarks.wire.Wire;

/** Creates the protocol codec of a new connection. */
@FunctionalInterface
public interface WireFactory {
    /** @param slots a power of two; the numbers of requests in flight are distinct modulo this value */
    Wire on(int slots);
}
