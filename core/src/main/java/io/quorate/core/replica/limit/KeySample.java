package io.quorate.core.replica.limit;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.LongKeys;
import io.quorate.core.log.KeyRanges;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A sample of the keys that may be evicted, which describes the whole database whatever the order of its keys. A key is in it with
 * a probability that is proportional to its size, as decided by its hash (threshold sampling; Duffield, Lund and Thorup, 2005).
 * A small database is in it completely.
 */
final class KeySample {
    /** Each round sorts them on the event loop. */
    private static final int MAX_KEYS = 4_096;

    /** Only tests have limits for which this gives fewer keys. */
    private static final long LIMIT_BYTES_PER_KEY = SizeLimit.MIN_BYTES / MAX_KEYS;

    private static final long MAX_NAME_BYTES = (long) MAX_KEYS * LongKeys.SHORT_BYTES;

    private static final long SEED = -1;

    /** @param bytes for a collection, a guess from its length */
    record Candidate(Bytes name, long bytes, long modifiedMillis, long expiresMillis) {}

    /** @param index the applied index at which the key was like this */
    private record Sampled(Candidate key, long index) {}

    private final NavigableMap<Bytes, Sampled> keys = new TreeMap<>();

    private final long maxKeys;

    /** Every key of this size is in the sample. A smaller one stands for this many bytes. */
    private long unitBytes = 1;

    KeySample(long limitBytes) {
        this.maxKeys = Math.min(MAX_KEYS, limitBytes / LIMIT_BYTES_PER_KEY);
    }

    boolean isComplete() {
        return unitBytes == 1;
    }

    boolean isEmpty() {
        return keys.isEmpty();
    }

    /** Whether the database has lost so many keys that the sample has to be drawn again. */
    boolean isDepleted() {
        return !isComplete() && keys.size() < maxKeys / 8 && nameBytes() < MAX_NAME_BYTES / 8;
    }

    private long nameBytes() {
        return keys.keySet().stream().mapToLong(Bytes::length).sum();
    }

    void reset() {
        keys.clear();
        unitBytes = 1;
    }

    Collection<Candidate> keys() {
        return keys.values().stream().map(Sampled::key).toList();
    }

    /** The bytes of the database that a sampled key stands for. */
    long weight(Candidate key) {
        return Math.max(unitBytes, key.bytes());
    }

    private boolean includes(Candidate key) {
        return EvictionOrder.fraction(key.name(), SEED) * unitBytes < key.bytes();
    }

    /** Whether the sample knows that the key has been written again. */
    boolean isOutdated(Candidate key) {
        Sampled current = keys.get(key.name());
        return current != null && current.key().modifiedMillis() > key.modifiedMillis();
    }

    void put(Candidate key, long index) {
        if (!includes(key)) {
            keys.remove(key.name());
            return;
        }
        // The name may be a view of a large entry.
        Bytes name = key.name().compact();
        keys.put(name, new Sampled(new Candidate(name, key.bytes(), key.modifiedMillis(), key.expiresMillis()), index));
        while (keys.size() > maxKeys || (LongKeys.isLong(name) && nameBytes() > MAX_NAME_BYTES)) {
            unitBytes *= 2;
            keys.values().removeIf(each -> !includes(each.key()));
        }
    }

    void remove(Bytes name) {
        keys.remove(name);
    }

    /** Removes a key unless it has been written after an applied index. */
    void remove(Bytes name, long index) {
        keys.computeIfPresent(name, (_, sampled) -> sampled.index() > index ? sampled : null);
    }

    void remove(KeyRanges cleared) {
        keys.keySet().removeIf(cleared::contains);
    }

    /** Replaces a range with what a scan at an applied index has found there. Later writes stay. */
    void scanned(Bytes from, Optional<Bytes> to, Collection<Candidate> found, long index) {
        (to.isPresent() ? keys.subMap(from, to.get()) : keys.tailMap(from))
                .values()
                .removeIf(each -> each.index() <= index);
        for (Candidate key : found) {
            if (includes(key) && !keys.containsKey(key.name())) {
                put(key, index);
            }
        }
    }

    /** Returns how far a search for wanted keys can skip ahead: to the sampled key before the next one that is wanted. */
    Bytes skip(Bytes from, Predicate<Candidate> isWanted) {
        Bytes position = from;
        for (Sampled each : keys.tailMap(from).values()) {
            if (isWanted.test(each.key())) {
                break;
            }
            position = each.key().name();
        }
        return position;
    }
}
