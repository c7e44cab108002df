package io.quorate.benchmarks.load;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A workload type: its operation mix and key distribution.
 *
 * <p>{@code YCSB_A} to {@code YCSB_F} are the core workloads of the Yahoo! Cloud Serving Benchmark (Cooper et al.,
 * 2010).
 */
public enum WorkloadType {
    PUT(0, Action.PUT, Skew.NONE),
    GET(100, Action.PUT, Skew.NONE),
    /** Half reads, half updates. */
    YCSB_A(50, Action.PUT, Skew.ZIPFIAN),
    /** Reads and a few updates. */
    YCSB_B(95, Action.PUT, Skew.ZIPFIAN),
    /** Read-only. */
    YCSB_C(100, Action.PUT, Skew.ZIPFIAN),
    /** Reads of recently inserted keys, and inserts. */
    YCSB_D(95, Action.INSERT, Skew.LATEST),
    /** Short ranges, and insertions. */
    YCSB_E(95, Action.INSERT, Skew.ZIPFIAN),
    /** Half reads, half read-modify-writes. */
    YCSB_F(50, Action.READ_THEN_WRITE, Skew.ZIPFIAN);

    /** The key distribution. */
    enum Skew {
        NONE,
        /** A few scattered hot keys receive most requests. */
        ZIPFIAN,
        /** Recently inserted keys receive most requests. */
        LATEST
    }

    private final int readPercent;
    private final Action other;
    private final Skew skew;

    WorkloadType(int readPercent, Action other, Skew skew) {
        this.readPercent = readPercent;
        this.other = other;
        this.skew = skew;
    }

    /** The name on the command line. */
    public String cliName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Optional<WorkloadType> named(String text) {
        return Arrays.stream(values())
                .filter(kind -> kind.cliName().equals(text))
                .findFirst();
    }

    static String names() {
        return Arrays.stream(values()).map(WorkloadType::cliName).collect(Collectors.joining(", "));
    }

    /** Maps a random number from 0 to 99 to an operation. */
    Action action(int percent) {
        if (percent >= readPercent) {
            return other;
        }
        return this == YCSB_E ? Action.SCAN : Action.GET;
    }

    Skew skew() {
        return skew;
    }

    public boolean writes() {
        return readPercent < 100;
    }
}
