package io.quorate.transfer.mirror;

import io.quorate.api.Bytes;
import io.quorate.core.key.LongKeys;
import io.quorate.transfer.key.CollectionSchedule;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The keys and full comparisons that the mirror has yet to process, each with the time at which it was queued. The
 * oldest time gives the lag. Thread-safe.
 */
final class Backlog {
    /** Beyond this many keys, a full comparison of the side is queued instead. A long key counts as several. */
    static final int MAX_KEYS = 50_000;

    /** A healthy watch sends a heartbeat every five seconds. */
    private static final long HEARTBEAT_TIMEOUT_MILLIS = 7_000;

    /** How often idle threads look for a collection whose pause has ended. */
    private static final long POLL_MILLIS = 100;

    private final LongSupplier clockMillis;
    private final CollectionSchedule collections = new CollectionSchedule();
    private final SequencedMap<Bytes, Long> keys = new LinkedHashMap<>();
    private final Map<Side, Long> comparisons = new EnumMap<>(Side.class);
    private final Map<Side, Long> lastEventMillis = new EnumMap<>(Side.class);
    private final Set<Side> watched = EnumSet.noneOf(Side.class);
    private long inProgressSinceMillis = Long.MAX_VALUE;
    private long weight;

    /** Keys to reconcile, and sides to compare in full. */
    record Work(List<Bytes> keys, List<Side> sides) {}

    Backlog(LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
        Stream.of(Side.values()).forEach(side -> lastEventMillis.put(side, clockMillis.getAsLong()));
    }

    /** Records a watch event. The first event of a watch queues a full comparison, which finds earlier changes. */
    synchronized void onWatchEvent(Side side, Optional<Bytes> changed) {
        long now = clockMillis.getAsLong();
        long last = Objects.requireNonNull(lastEventMillis.put(side, now));
        if (watched.add(side) || (changed.isPresent() && weight >= MAX_KEYS)) {
            comparisons.putIfAbsent(side, last);
        } else {
            changed.ifPresent(key -> queue(key, now - last > HEARTBEAT_TIMEOUT_MILLIS ? last : now));
        }
        notifyAll();
    }

    synchronized void watchEnded(Side side) {
        watched.remove(side);
    }

    /** Marks the previous work as complete, and blocks until there is more. */
    synchronized Work take(int maxKeys) throws InterruptedException {
        inProgressSinceMillis = Long.MAX_VALUE;
        while (keys.isEmpty() && comparisons.isEmpty()) {
            wait();
        }
        inProgressSinceMillis = oldestMillis();
        Work work = new Work(
                first(keys.keySet(), comparisons.isEmpty() ? maxKeys : MAX_KEYS), List.copyOf(comparisons.keySet()));
        work.keys().forEach(keys::remove);
        weight -= work.keys().stream().mapToLong(LongKeys::weight).sum();
        comparisons.clear();
        return work;
    }

    /** Returns the first keys, until their {@link LongKeys#weight} has reached the limit. */
    static List<Bytes> first(Iterable<Bytes> keys, int maxKeys) {
        List<Bytes> first = new ArrayList<>();
        Iterator<Bytes> rest = keys.iterator();
        for (int weight = 0; weight < maxKeys && rest.hasNext(); weight += LongKeys.weight(first.getLast())) {
            first.add(rest.next());
        }
        return first;
    }

    /** Requeues keys that still differ. */
    synchronized void requeue(List<Bytes> changedKeys) {
        changedKeys.forEach(key -> queue(key, clockMillis.getAsLong()));
    }

    /** Queues a collection of the current work for copying. Blocks while {@link #MAX_KEYS} others wait. */
    synchronized void addCollection(Bytes key) {
        try {
            while (collections.weight() >= MAX_KEYS) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        long now = clockMillis.getAsLong();
        collections.add(key, Math.min(now, inProgressSinceMillis), now);
        notifyAll();
    }

    /** Omits the collections that wait or are being copied. They are requeued after their copy. */
    synchronized List<Bytes> withoutCollections(List<Bytes> candidates) {
        return candidates.stream().filter(key -> !collections.isStale(key)).toList();
    }

    /** Blocks until the copy of a collection is due. */
    synchronized Bytes takeCollection() throws InterruptedException {
        Optional<Bytes> due = collections.start(clockMillis.getAsLong());
        for (; due.isEmpty(); due = collections.start(clockMillis.getAsLong())) {
            wait(POLL_MILLIS);
        }
        return due.get();
    }

    /** @param isDone false if the copy must be repeated */
    synchronized void finishCollection(Bytes key, boolean isDone) {
        queue(key, collections.finish(key, isDone, clockMillis.getAsLong()));
        notifyAll();
    }

    private void queue(Bytes key, long sinceMillis) {
        weight += keys.containsKey(key) ? 0 : LongKeys.weight(key);
        keys.merge(key, sinceMillis, Math::min);
    }

    private long oldestMillis() {
        return Stream.concat(keys.values().stream(), comparisons.values().stream())
                .reduce(inProgressSinceMillis, Math::min);
    }

    /** Returns the age of the oldest change that may not have been replicated; 0 only if there is none. */
    synchronized long lagMillis() {
        long now = clockMillis.getAsLong();
        long oldest = lastEventMillis.entrySet().stream()
                .filter(last -> !watched.contains(last.getKey()) || now - last.getValue() > HEARTBEAT_TIMEOUT_MILLIS)
                .map(Map.Entry::getValue)
                .reduce(Math.min(oldestMillis(), collections.oldestMillis()), Math::min);
        return oldest == Long.MAX_VALUE ? 0 : Math.max(1, now - oldest);
    }
}
