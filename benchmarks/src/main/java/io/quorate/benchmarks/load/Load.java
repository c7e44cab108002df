package io.quorate.benchmarks.load;

import java.util.Locale;

/**
 * A workload type and its concurrency: {@code put:64x16} means writes over 64 connections, each with 16 requests in
 * flight.
 */
public record Load(Action kind, int connections, int depth) {
    public static final Load WRITES = new Load(Action.PUT, 64, 1);
    public static final Load READS = new Load(Action.GET, 64, 1);
    public static final Load PIPELINED_WRITES = new Load(Action.PUT, 64, 16);

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + ":" + connections + (depth == 1 ? "" : "x" + depth);
    }
}
