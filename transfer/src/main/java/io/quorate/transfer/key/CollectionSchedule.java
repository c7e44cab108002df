package io.quorate.transfer.key;

import io.quorate.api.Bytes;
import io.quorate.core.key.LongKeys;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Decides when each changed collection is copied. A copy transfers all elements, so it is followed by a pause in which
 * further changes accumulate. Not thread-safe.
 */
public final class CollectionSchedule {
    public static final long MIN_PAUSE_MILLIS = 1_000;
    public static final long MAX_PAUSE_MILLIS = 60_000;

    /** The pause as a multiple of the copy's duration. */
    public static final int PAUSE_FACTOR = 9;

    private record ScheduledCopy(Bytes key, long dueMillis) {}

    /** The keys that wait or are being copied, with the time since which they differ. */
    private final Map<Bytes, Long> stale = new HashMap<>();

    /** The keys that are in {@link #queue} or are being copied, with the time at which the copy began. */
    private final Map<Bytes, Long> scheduled = new HashMap<>();

    private final Queue<ScheduledCopy> queue = new PriorityQueue<>(Comparator.comparingLong(ScheduledCopy::dueMillis));

    private long weight;

    public void add(Bytes key, long sinceMillis, long nowMillis) {
        weight += stale.putIfAbsent(key, sinceMillis) == null ? LongKeys.weight(key) : 0;
        if (scheduled.putIfAbsent(key, nowMillis) == null) {
            queue.add(new ScheduledCopy(key, nowMillis));
        }
    }

    public boolean isStale(Bytes key) {
        return stale.containsKey(key);
    }

    public int size() {
        return stale.size();
    }

    /** The sum of {@link LongKeys#weight} of the stale keys. */
    public long weight() {
        return weight;
    }

    /** Returns {@link Long#MAX_VALUE} if no key is stale. */
    public long oldestMillis() {
        return stale.values().stream().reduce(Long.MAX_VALUE, Math::min);
    }

    /** Returns a key whose copy is due. */
    public Optional<Bytes> start(long nowMillis) {
        while (!queue.isEmpty() && queue.element().dueMillis() <= nowMillis) {
            Bytes key = queue.remove().key();
            if (stale.containsKey(key)) {
                scheduled.put(key, nowMillis);
                return Optional.of(key);
            }
            scheduled.remove(key);
        }
        return Optional.empty();
    }

    /**
     * Begins the pause after a copy, and returns the time at which the copy began.
     *
     * @param isDone false if the key is still stale
     */
    public long finish(Bytes key, boolean isDone, long nowMillis) {
        long startMillis = scheduled.getOrDefault(key, nowMillis);
        long pauseMillis = Math.clamp((nowMillis - startMillis) * PAUSE_FACTOR, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
        queue.add(new ScheduledCopy(key, nowMillis + pauseMillis));
        if (isDone && stale.remove(key) != null) {
            weight -= LongKeys.weight(key);
        }
        return startMillis;
    }
}
