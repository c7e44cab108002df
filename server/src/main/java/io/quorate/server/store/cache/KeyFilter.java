package io.quorate.server.store.cache;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Bloom filter of a replica's stored keys, which answers most lookups of absent keys without the store (ADR 89). The bits
 * of a key are in one word (Putze, Sanders and Singler, "Cache-, Hash- and Space-Efficient Bloom Filters").
 *
 * <p>A scan builds it when lookups that found nothing have cost about as much as that scan. A filter that has filled up
 * lets such lookups pass, so the same rule replaces it. Thread-safe.
 */
final class KeyFilter {
    private static final Logger LOG = LoggerFactory.getLogger(KeyFilter.class);

    /** A scan is considered after this many misses each. */
    static final int MISSES_PER_CHECK = 8_192;

    /** A scan reads this many bytes in the time of a miss, which is slow unless misses are very frequent. */
    static final int BYTES_PER_MISS = 2_048;

    /** A new filter passes about one absent key in a thousand, and one in 30 after its keys have grown fourfold. */
    private static final int KEYS_PER_WORD = 2;

    static final int MIN_WORDS = 1_024;

    /** The pause after each step of a scan, as a multiple of its duration. */
    private static final int PAUSE_FACTOR = 4;

    /**
     * What the filters of a cache share.
     *
     * @param freeWords the limit of their memory
     * @param scanner receives at most one task of each filter at a time
     */
    record Shared(long seed, Semaphore freeWords, Executor scanner) {}

    /** @param isComplete false while the scan lasts */
    private record Bits(AtomicLongArray words, boolean isComplete) {
        int index(long hash) {
            return (int) Math.unsignedMultiplyHigh(hash, words.length());
        }
    }

    private final Shared shared;
    private final StoredKeys stored;
    private final AtomicLong misses = new AtomicLong();
    private final AtomicBoolean isScanning = new AtomicBoolean();
    private volatile @Nullable Bits bits;
    private boolean isDiscarded;

    /** What the last scan has counted. Confined to the scanner. */
    private long keys;

    KeyFilter(Shared shared, StoredKeys stored) {
        this.shared = shared;
        this.stored = stored;
    }

    /** Whether the store certainly lacks the key. */
    boolean excludes(Bytes key) {
        Bits current = bits;
        if (current == null || !current.isComplete()) {
            return false;
        }
        long hash = key.hash(shared.seed());
        return (mask(hash) & ~current.words().get(current.index(hash))) != 0;
    }

    /** Call it <em>after</em> the store has the key: a scan has then either begun, or will find it. */
    void add(Bytes key) {
        Bits current = bits;
        if (current != null) {
            long hash = key.hash(shared.seed());
            current.words().accumulateAndGet(current.index(hash), mask(hash), (word, mask) -> word | mask);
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
                long expectedKeys = (long) wantedWords() * KEYS_PER_WORD;
                scan();
                if (keys > 2 * expectedKeys) {
                    scan();
                }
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

    private int wantedWords() {
        return Math.clamp(keys / KEYS_PER_WORD, MIN_WORDS, Integer.MAX_VALUE);
    }

    private void scan() {
        allocate(wantedWords());
        keys = 0;
        for (Bytes from = Bytes.EMPTY; bits != null; ) {
            long startNanos = System.nanoTime();
            List<Bytes> found = stored.from(from);
            if (found.isEmpty()) {
                complete();
                return;
            }
            found.forEach(this::add);
            keys += found.size();
            from = found.getLast().successor();
            LockSupport.parkNanos(PAUSE_FACTOR * (System.nanoTime() - startNanos));
        }
    }

    /** Without enough memory, the replica has no filter. */
    private synchronized void allocate(int words) {
        free();
        if (!isDiscarded && shared.freeWords().tryAcquire(words)) {
            bits = new Bits(new AtomicLongArray(words), false);
        }
    }

    private synchronized void complete() {
        Bits current = bits;
        if (current != null) {
            bits = new Bits(current.words(), true);
        }
    }

    private synchronized void free() {
        Bits current = bits;
        if (current != null) {
            bits = null;
            shared.freeWords().release(current.words().length());
        }
    }

    /** The replica is gone. */
    synchronized void discard() {
        isDiscarded = true;
        free();
    }
}
