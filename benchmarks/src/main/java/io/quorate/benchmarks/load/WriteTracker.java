package io.quorate.benchmarks.load;

import io.quorate.benchmarks.wire.Content;
import java.util.Optional;

/**
 * Tracks acknowledged writes so that they can be verified later. Not thread-safe.
 *
 * <p>Writes are numbered as they start, and each value contains that number as its stamp. Overlapping writes to one key
 * may take effect in any order; they form a generation, identified by its first stamp. All writes of earlier
 * generations were acknowledged before it started, so once any write of a generation is acknowledged, a read must not
 * return a lower stamp than the generation's.
 */
final class WriteTracker {
    private static final int STAMPS_PER_MILLI_BITS = 20;

    private long last;
    private final int[] open;
    private final long[] generations;
    private final long[] oldest;
    private final int keys;

    /**
     * @param keys the number of keys
     * @param nowMillis the wall-clock time, which makes stamps greater than those left by an earlier run
     */
    WriteTracker(int keys, long nowMillis) {
        this.keys = keys;
        this.last = nowMillis << STAMPS_PER_MILLI_BITS;
        this.open = new int[keys];
        this.generations = new long[keys];
        this.oldest = new long[keys];
    }

    int keys() {
        return keys;
    }

    /** Records the start of a write and assigns its stamp. */
    void started(Request request) {
        request.stamp = ++last;
        if (open[request.key]++ == 0) {
            generations[request.key] = request.stamp;
        }
        request.generation = generations[request.key];
    }

    /** Records an acknowledged write. A write with an unknown outcome stays open, because it may take effect later. */
    void acknowledged(Request request) {
        open[request.key]--;
        oldest[request.key] = Math.max(oldest[request.key], request.generation);
    }

    /** Returns the lowest stamp that a read may return, or 0 if no write was acknowledged. */
    long oldest(int key) {
        return oldest[key];
    }

    /** Describes the acknowledged write that a completed read has missed, if any. */
    Optional<String> loss(Request read) {
        if (read.found >= oldest[read.key]) {
            return Optional.empty();
        }
        String found = read.found == Content.NO_STAMP ? "nothing" : "write " + Long.toHexString(read.found);
        return Optional.of("key %d: expected write %x or later, found %s".formatted(read.key, oldest[read.key], found));
    }
}
