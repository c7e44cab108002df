package io.quorate.core.replica.limit;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.SizeLimit;

/**
 * Ranks the keys of a database by its policy. The lowest rank is evicted first.
 *
 * <p>A rank is a time in milliseconds: of the expiry, of the last write, or of the last use. By frequency, each doubling of the recent uses adds one
 * half-life to that time, as in LRFU (Lee et al., 2001). A record has the time of its write. Other uses are in a table of fixed
 * size, which keys share by their hashes, and only in the leader's memory.
 */
final class EvictionOrder {
    private static final int LIMIT_BYTES_PER_SLOT = 32;
    private static final int MAX_SLOTS = 4 << 20;

    /** The default of Redis's {@code lfu-decay-time}. */
    private static final double HALF_LIFE_MILLIS = 60_000;

    /** By how much the idle time of an evicted key may be shorter, or its TTL longer. A sweep is faster with more. */
    private static final double TOLERANCE = 0.25;

    /** The share of the keys that a random sweep evicts. */
    private static final double RANDOM_SHARE = 0.125;

    private static final double LN_2 = StrictMath.log(2);

    private enum Kind {
        RECENCY,
        FREQUENCY,
        MODIFICATION,
        RANDOM,
        TTL
    }

    private final Kind kind;

    /** Times count from here, so that they fit into a float. */
    private final long originMillis;

    /** The rank that uses have given to the keys of a slot; 0 without any. */
    private float[] slots = new float[1];

    /** The first use allocates them, because most databases with the default limit are empty. */
    private final int slotCount;

    private long seed;

    EvictionOrder(SizeLimit limit, long nowMillis) {
        this.kind = switch (limit.policy()) {
            case ALLKEYS_LRU, VOLATILE_LRU -> Kind.RECENCY;
            case ALLKEYS_LFU, VOLATILE_LFU -> Kind.FREQUENCY;
            case ALLKEYS_RANDOM, VOLATILE_RANDOM, NOEVICTION -> Kind.RANDOM;
            case ALLKEYS_LRM, VOLATILE_LRM -> Kind.MODIFICATION;
            case VOLATILE_TTL -> Kind.TTL;
        };
        this.originMillis = nowMillis - 1;
        int wanted = Math.clamp(limit.maxBytes() / LIMIT_BYTES_PER_SLOT, 1, MAX_SLOTS);
        this.slotCount = kind == Kind.RECENCY || kind == Kind.FREQUENCY ? Integer.highestOneBit(wanted) : 1;
    }

    /** Returns a number from 0 to 1 that is uniform over the keys, and independent for each seed. */
    static double fraction(Bytes key, long seed) {
        return (key.hash(seed) >>> Integer.SIZE) * 0x1p-32;
    }

    private int slot(Bytes key) {
        return key.hashCode() & (slots.length - 1);
    }

    /** Notes a command that has read an existing key. It outranks the writes of the same millisecond. */
    void used(Bytes key, long nowMillis) {
        if (slots.length < slotCount) {
            slots = new float[slotCount];
        }
        int slot = slot(key);
        double rank = nowMillis + 1 - originMillis;
        if (kind == Kind.FREQUENCY) {
            // The key's creation counts as its first use.
            double earlierUses = slots[slot] == 0 ? 1 : StrictMath.exp((slots[slot] - rank) * LN_2 / HALF_LIFE_MILLIS);
            rank += HALF_LIFE_MILLIS * StrictMath.log1p(earlierUses) / LN_2;
        }
        slots[slot] = (float) rank;
    }

    /** Keeps the uses of keys that are gone from adding up in a slot. */
    void evicted(Bytes key) {
        slots[slot(key)] = 0;
    }

    /** Draws the random ranks again. */
    void shuffle() {
        seed++;
    }

    /** The fraction breaks ties regardless of the order of the keys. */
    double rank(KeySample.Candidate key) {
        double fraction = fraction(key.name(), seed);
        return switch (kind) {
            case RECENCY, FREQUENCY -> {
                float used = slots[slot(key.name())];
                double written = key.modifiedMillis() - originMillis;
                yield fraction + (used == 0 ? written : Math.max(used, written));
            }
            case MODIFICATION -> fraction + (key.modifiedMillis() - originMillis);
            case RANDOM -> fraction;
            case TTL -> fraction + (key.expiresMillis() - originMillis);
        };
    }

    /** Returns the highest rank that is about as good to evict as this one. */
    double tolerated(double rank, long nowMillis) {
        return kind == Kind.RANDOM ? RANDOM_SHARE : rank + TOLERANCE * Math.abs(nowMillis - originMillis - rank);
    }
}
