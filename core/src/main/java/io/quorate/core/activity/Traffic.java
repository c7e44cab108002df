package io.quorate.core.activity;

import java.util.Arrays;
import java.util.List;

/** Counts client requests by latency, in four buckets for each doubling. Not thread-safe. */
public final class Traffic {
    private static final int FRACTION_BITS = 2;
    private static final int BUCKETS_PER_DOUBLING = 1 << FRACTION_BITS;

    /** The last bucket starts at about two minutes. */
    private static final int BUCKETS = 26 * BUCKETS_PER_DOUBLING;

    private static final long NANOS_PER_MICRO = 1_000;

    private final long[] counts = new long[BUCKETS];
    private long errors;

    /**
     * The requests since a worker started.
     *
     * @param errors the requests that failed through no fault of the client
     * @param counts the requests in each bucket
     */
    public record Totals(long errors, List<Long> counts) {
        public static final Totals NONE = new Traffic().totals();
    }

    public void record(long nanos, boolean isError) {
        counts[bucket(Math.max(0, nanos) / NANOS_PER_MICRO)]++;
        errors += isError ? 1 : 0;
    }

    private static int bucket(long micros) {
        int shift = Math.max(0, Long.SIZE - 1 - Long.numberOfLeadingZeros(micros) - FRACTION_BITS);
        return (int) Math.min(BUCKETS - 1, shift * (long) BUCKETS_PER_DOUBLING + (micros >> shift));
    }

    private static long middleMicros(int bucket) {
        int shift = Math.max(0, bucket / BUCKETS_PER_DOUBLING - 1);
        return ((2 * (bucket - shift * (long) BUCKETS_PER_DOUBLING) + 1) << shift) / 2;
    }

    public Totals totals() {
        return new Totals(errors, Arrays.stream(counts).boxed().toList());
    }

    /** Adds the requests between two totals of one worker, and returns their number. */
    long add(Totals earlier, Totals later) {
        long added = 0;
        int buckets = Math.min(
                BUCKETS, Math.min(earlier.counts().size(), later.counts().size()));
        for (int bucket = 0; bucket < buckets; bucket++) {
            long count = later.counts().get(bucket) - earlier.counts().get(bucket);
            counts[bucket] += count;
            added += count;
        }
        return added;
    }

    /** Returns the latency that this share of the requests did not exceed, within 13 %; 0 without requests. */
    long quantileMicros(double share) {
        long remaining = (long) Math.ceil(share * Arrays.stream(counts).sum());
        int bucket = 0;
        while (remaining > counts[bucket]) {
            remaining -= counts[bucket++];
        }
        return middleMicros(bucket);
    }
}
