package io.quorate.benchmarks.stores;

import io.quorate.node.config.Network;
import java.util.stream.IntStream;

/** Finds free ports below the ephemeral range. Not thread-safe. */
public final class Ports {
    private static final int FIRST = 21_000;
    private static final int LAST = 30_000;
    private static final int STEP = 20;

    private int next = FIRST;

    /**
     * Reserves consecutive free ports and returns the first. No port is returned twice.
     *
     * @param count 1 to 20
     * @param offsets offsets at which the same number of ports must also be free
     */
    public int take(int count, int... offsets) {
        while (next <= LAST) {
            int candidate = next;
            next += STEP;
            if (areFree(candidate, count)
                    && IntStream.of(offsets).allMatch(distance -> areFree(candidate + distance, count))) {
                return candidate;
            }
        }
        throw new IllegalStateException("There are no free ports from " + FIRST + " to " + LAST + ".");
    }

    private static boolean areFree(int first, int count) {
        return IntStream.range(first, first + count)
                .allMatch(port -> Network.bindProblem("127.0.0.1", port).isEmpty());
    }
}
