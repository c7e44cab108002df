package io.quorate.resp.stats;

import io.quorate.api.Bytes;
import io.quorate.core.redis.RedisEnvironment;

/**
 * Estimates how recently and how often the keys of a worker's leaders are used, for OBJECT IDLETIME and FREQ. It is a count-min
 * sketch (Cormode and Muthukrishnan, 2005) whose counts halve every minute. Keys that share slots seem to be used more, never
 * less, so no key in use looks idle. Only the event loop writes. Other threads may read, and then miss the latest uses.
 */
public final class KeyUses {
    private static final int SLOTS = 1 << 17;

    /** The second slot of a key is in the cache line of its first. */
    private static final int NEIGHBORS = 7;

    private static final int HALF_LIFE_SECONDS = 60;

    // Redis's counter begins at 5, and with the default lfu-log-factor it takes about 5 n^2 uses to rise by n.
    private static final int FIRST_COUNTER = 5;
    private static final int USES_PER_SQUARE = 5;
    private static final int MAX_COUNTER = 255;

    /** The second of the last use in the upper half, and the count at that time in the lower. Allocated at the first use. */
    private long[] slots = new long[0];

    private volatile int sinceSecond;

    /** Notes that uses before this second are unknown, because another worker has led some of the keys. */
    public void restart(int second) {
        sinceSecond = second;
    }

    public void add(Bytes storedKey, int second) {
        if (slots.length == 0) {
            slots = new long[SLOTS];
        }
        int hash = storedKey.hashCode();
        int first = first(hash);
        int other = neighbor(hash);
        long uses = Math.min(uses(slots[first], second), uses(slots[other], second)) + 1;
        // Raising only the lower count keeps both closer to the truth.
        slots[first] = slot(second, Math.max(uses, uses(slots[first], second)));
        slots[other] = slot(second, Math.max(uses, uses(slots[other], second)));
    }

    public RedisEnvironment.KeyUse of(Bytes storedKey, int second) {
        long[] all = slots;
        int hash = storedKey.hashCode();
        long one = all.length == 0 ? 0 : all[first(hash)];
        long other = all.length == 0 ? 0 : all[neighbor(hash)];
        long last = Math.max(sinceSecond, Math.min(one >>> Integer.SIZE, other >>> Integer.SIZE));
        long uses = Math.min(uses(one, second), uses(other, second));
        return new RedisEnvironment.KeyUse(
                Math.max(0, second - last),
                uses == 0 ? 0 : (int) Math.min(MAX_COUNTER, FIRST_COUNTER + Math.sqrt((uses - 1.0) / USES_PER_SQUARE)));
    }

    private static int first(int hash) {
        return (hash * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(SLOTS - 1);
    }

    private static int neighbor(int hash) {
        return first(hash) ^ (1 + (hash & 0xFFFF) % NEIGHBORS);
    }

    private static long slot(int second, long uses) {
        return ((long) second << Integer.SIZE) | Math.min(uses, Integer.MAX_VALUE);
    }

    private static long uses(long slot, int second) {
        int halvings = second / HALF_LIFE_SECONDS - (int) (slot >>> Integer.SIZE) / HALF_LIFE_SECONDS;
        return (slot & Integer.MAX_VALUE) >>> Math.clamp(halvings, 0, Integer.SIZE);
    }
}
