package io.quorate.core.replica.limit;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.core.cluster.SizeLimit;
import java.util.List;
import java.util.function.Predicate;

/**
 * Chooses the keys to evict, with the generalized CLOCK algorithm. The hand moves through a database's keys in their stored order.
 * Each key has a small counter, which a use raises and the hand lowers, and is evicted when the hand finds it at zero. The
 * counters are in a table of fixed size, which keys share by their hashes, and only in the leader's memory.
 */
final class EvictionClock {
    private static final int LIMIT_BYTES_PER_COUNTER = 32;
    private static final int MAX_COUNTERS = 16 << 20;
    private static final int MAX_FREQUENCY = 15;

    /** The policies without counters evict one in this many of the keys that the hand passes. */
    private static final int SHARE_DIVISOR = 4;

    /** Each time the hand has spared this many keys in a row, it also takes those with the next higher counter. */
    private static final int MAX_SPARED = 16_384;

    private enum Order {
        RECENCY,
        FREQUENCY,
        RANDOM,
        TTL
    }

    private final Order order;
    private final byte[] counters;
    private int maxEvictedCount;
    private int spared;
    private long rounds;

    EvictionClock(SizeLimit limit) {
        this.order = switch (limit.policy()) {
            case ALLKEYS_LRU, VOLATILE_LRU -> Order.RECENCY;
            case ALLKEYS_LFU, VOLATILE_LFU -> Order.FREQUENCY;
            case ALLKEYS_RANDOM, VOLATILE_RANDOM, NOEVICTION -> Order.RANDOM;
            case VOLATILE_TTL -> Order.TTL;
        };
        int wanted = Math.clamp(limit.maxBytes() / LIMIT_BYTES_PER_COUNTER, 1, MAX_COUNTERS);
        this.counters =
                new byte[order == Order.RECENCY || order == Order.FREQUENCY ? Integer.highestOneBit(wanted) : 1];
    }

    private int slot(Bytes key) {
        return key.hashCode() & (counters.length - 1);
    }

    /** By recency, a written key survives one pass of the hand, and a read key two. */
    void used(Bytes key, boolean isRead) {
        int count = counters[slot(key)];
        counters[slot(key)] = (byte)
                (order == Order.FREQUENCY ? Math.min(MAX_FREQUENCY, count + 1) : Math.max(count, isRead ? 2 : 1));
    }

    void beginRound() {
        maxEvictedCount = 0;
        spared = 0;
        rounds++;
    }

    /** Returns whether to evict a key of the page. Each test moves the hand past that key. */
    Predicate<KeyedRecord> judge(List<KeyedRecord> page) {
        return switch (order) {
            case RECENCY, FREQUENCY -> each -> pass(slot(each.key()));
            case RANDOM -> each -> each.key().hash(rounds) % SHARE_DIVISOR == 0;
            case TTL -> {
                long[] expiries = page.stream()
                        .mapToLong(each -> each.record().expiresMillis())
                        .sorted()
                        .toArray();
                yield each -> each.record().expiresMillis() <= expiries[expiries.length / SHARE_DIVISOR];
            }
        };
    }

    private boolean pass(int slot) {
        boolean evicts = counters[slot] <= maxEvictedCount;
        counters[slot] = (byte) (evicts ? 0 : counters[slot] / 2);
        spared = evicts ? 0 : spared + 1;
        if (spared == MAX_SPARED) {
            spared = 0;
            maxEvictedCount++;
        }
        return evicts;
    }
}
