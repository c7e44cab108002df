package io.quorate.benchmarks.load;

import io.quorate.benchmarks.wire.Codec;

/** Creates the protocol codec of a new connection. */
@FunctionalInterface
public interface CodecFactory {
    /** @param slots a power of two; the numbers of requests in flight are distinct modulo this value */
    Codec create(int slots);
}
