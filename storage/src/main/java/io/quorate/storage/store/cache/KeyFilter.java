package io.quorate.storage.store.cache;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Bloom filter of a replica's stored keys, which answers most lookups of absent keys without the store (ADR 76). The bits
 * of a key are in one word (Putze, Sanders and Singler, "Cache-, Hash- and Space-Efficient Bloom Filters").
 *
 * <p>A scan builds it when lookups that found nothing have cost about as much as that scan. It grows with the data
 * by adding layers (Almeida et al., "Scalable Bloom Filters"). One that deleted keys have filled lets such lookups pass, so
 * the same rule replaces it. Thread-safe, and lookups take no lock.
 */
final class KeyFilter {
    private static final Logger LOG = LoggerFactory.getLogger(KeyFilter.class);

    /** A scan is considered after this many misses each. */
    static final int MISSES_PER_CHECK = 8_192;

    /** A scan reads this many bytes in the time of a miss, which is slow unless misses are very frequent. */
    static final int BYTES_PER_MISS = 2_048;

    /** A new filter passes about one absent key in a thousand. */
    private static final int KEYS_PER_WORD = 2;

    /** A full layer passes about one in 200. */
    private static final int MAX_KEYS_PER_WORD = 4;

    /** A further layer is this many times as large as all others, if there is enough memory. */
    private static final int GROWTH_FACTOR = 3;

    static final int MIN_WORDS = 1_024;

    /**
     * What the filters of a cache share.
     *
     * @param freeWords the limit of their memory
     * @param scanner receives at most one task of each filter at a time
     */
    record Shared(long seed, Semaphore freeWords, Executor scanner) {}

    /** @param isComplete false while the scan lasts */
    private record Bits(List<AtomicLongArray> layers, boolean isComplete) {
        boolean has(long hash) {
            for (int layer = layers.size() - 1; layer >= 0; layer--) {
                AtomicLongArray words = layers.get(layer);
                if ((mask(hash) & ~words.get(index(hash, words))) == 0) {
                    return true;
                }
            }
            return false;
        }

        void add(long hash) {
            AtomicLongArray words = layers.getLast();
            words.accumulateAndGet(index(hash, words), mask(hash), (word, mask) -> word | mask);
        }

        private static int index(long hash, AtomicLongArray words) {
            return (int) Math.unsignedMultiplyHigh(hash, words.length());
        }
    }

    private final Shared shared;
    private final StoredKeys stored;
    private final AtomicLong misses = new AtomicLong();
    private final AtomicBoolean isScanning = new AtomicBoolean();
    private volatile @Nullable Bits bits;
    private boolean isDiscarded;
    private int totalWords;
    private long addedKeys;
    private long deletedKeys;

    /** What the last scan has counted. Confined to the scanner. */
    private long keys;

    KeyFilter(Shared shared, StoredKeys stored) {
        this.shared = shared;
        this.stored = stored;
    }

    /** Whether the store certainly lacks the key. */
    boolean excludes(Bytes key) {
        Bits current = bits;
        return current != null && current.isComplete() && !current.has(key.hash(shared.seed()));
    }

    /** Call it <em>after</em> the store has the key: a scan has then either begun, or will find it. */
    synchronized void add(Bytes key) {
        Bits current = bits;
        if (current == null) {
            return;
        }
        long hash = key.hash(shared.seed());
        if (!current.has(hash)) {
            current.add(hash);
            if (++addedKeys == (long) totalWords * MAX_KEYS_PER_WORD && deletedKeys < addedKeys / 2) {
                grow(current);
            }
        }
    }

    /** The key's bits remain, but a filter of mostly deleted keys does not grow. */
    synchronized void deleted(Bytes key) {
        Bits current = bits;
        if (current != null && current.has(key.hash(shared.seed()))) {
            deletedKeys++;
        }
    }

    /** Any number of keys have been deleted. */
    synchronized void cleared() {
        deletedKeys = addedKeys;
    }

    private void grow(Bits current) {
        int words = (int)
                Math.min((long) totalWords * GROWTH_FACTOR, shared.freeWords().availablePermits());
        if (words >= totalWords) {
            addLayer(current, words);
        }
    }

    private void addLayer(Bits current, int words) {
        if (shared.freeWords().tryAcquire(words)) {
            totalWords += words;
            List<AtomicLongArray> layers = new ArrayList<>(current.layers());
            layers.add(new AtomicLongArray(words));
            bits = new Bits(layers, current.isComplete());
        }
    }

    /** A shift uses only the low six bits of its distance. */
    private static long mask(long hash) {
        return 1L << hash | 1L << (hash >>> 6) | 1L << (hash >>> 12) | 1L << (hash >>> 18);
    }

    /** Counts a lookup for which the store had no record. */
    void missed() {
        if (misses.incrementAndGet() % MISSES_PER_CHECK == 0 && isScanning.compareAndSet(false, true)) {
            shared.scanner().execute(this::rebuild);
        }
    }

    private void rebuild() {
        try {
            if (misses.get() * BYTES_PER_MISS >= stored.bytes()) {
                scan();
                misses.set(0);
            }
        } catch (RuntimeException closedOrUnreadable) {
            // Reads go to the store, which reports the cause.
            LOG.debug("Cannot build a key filter", closedOrUnreadable);
            misses.set(0);
            free();
        } finally {
            isScanning.set(false);
        }
    }

    private void scan() {
        allocate(Math.clamp(keys / KEYS_PER_WORD, MIN_WORDS, Integer.MAX_VALUE));
        keys = 0;
        for (Bytes from = Bytes.EMPTY; bits != null; ) {
            List<Bytes> found = stored.from(from);
            if (found.isEmpty()) {
                complete();
                return;
            }
            found.forEach(this::add);
            keys += found.size();
            from = found.getLast().successor();
        }
    }

    /** Without enough memory, the replica has no filter. */
    private synchronized void allocate(int words) {
        free();
        if (!isDiscarded) {
            addLayer(new Bits(List.of(), false), words);
        }
    }

    private synchronized void complete() {
        Bits current = bits;
        if (current != null) {
            bits = new Bits(current.layers(), true);
        }
    }

    private synchronized void free() {
        bits = null;
        shared.freeWords().release(totalWords);
        totalWords = 0;
        addedKeys = 0;
        deletedKeys = 0;
    }

    /** The replica is gone. */
    synchronized void discard() {
        isDiscarded = true;
        free();
    }
}
