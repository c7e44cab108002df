package io.quorate.storage.store.cache;

import io.quorate.api.Bytes;
import io.quorate.core.log.Space;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fills the record cache with a paced scan of each replica that begins to lead or to be read (ADR 76). It ends when its thread is interrupted. */
public final class Prewarmer implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Prewarmer.class);
    private static final long LOGGED_BYTES = 64 << 20;

    /** With a miss in each such time, the scan saves more work than it does, and so does not pause. */
    private static final long URGENT_NANOS_PER_MISS = 200_000;

    private static final long MISS_WINDOW_NANOS = 100_000_000;

    /** Reads consecutive records of a replica into the cache. It pauses unless that is urgent. */
    public interface Store {
        Step prewarm(int partition, Space space, Bytes from, boolean isUrgent);
    }

    /**
     * @param bytes of the keys and records that were read, including those that are too large for the cache
     * @param next where to continue; empty at the end
     */
    public record Step(int records, long bytes, Optional<Bytes> next) {}

    private final RecordCache cache;
    private final Store store;

    /** A replica is added at most once in {@link CachedReplica#UNREAD_NANOS}, or after a snapshot. */
    private final BlockingQueue<Integer> partitions = new LinkedBlockingQueue<>();

    private long readBytes;
    private long windowNanos = System.nanoTime();
    private long windowMisses;
    private boolean isUrgent;

    public Prewarmer(RecordCache cache, Store store) {
        this.cache = cache;
        this.store = store;
    }

    public void add(int partition) {
        partitions.add(partition);
    }

    @Override
    public void run() {
        try {
            while (true) {
                scan(partitions.take());
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reads as much as the cache has room for. Pages come first, because a command loads the levels of a tree in turn. */
    public void scan(int partition) throws InterruptedException {
        long liveBytes = cache.liveBytes();
        readBytes = 0;
        try {
            scan(partition, Space.PAGES, liveBytes);
            scan(partition, Space.KEYS, liveBytes);
        } catch (RuntimeException closedOrUnreadable) {
            // Reads and the scrubber report the cause.
            LOG.debug("Cannot prewarm the cache", closedOrUnreadable);
        }
        if (readBytes >= LOGGED_BYTES) {
            LOG.info("Read {} MiB of partition {} to prewarm the cache", readBytes >> 20, partition);
        }
    }

    private void scan(int partition, Space space, long liveBytes) throws InterruptedException {
        for (Optional<Bytes> from = Optional.of(Bytes.EMPTY);
                from.isPresent() && liveBytes + readBytes < cache.limitBytes(); ) {
            Step step = store.prewarm(partition, space, from.get(), isUrgent());
            readBytes += step.bytes() + step.records() * RecordCache.ENTRY_OVERHEAD_BYTES;
            from = step.next();
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    private boolean isUrgent() {
        long elapsedNanos = System.nanoTime() - windowNanos;
        if (elapsedNanos >= MISS_WINDOW_NANOS) {
            long misses = cache.misses() - windowMisses;
            isUrgent = misses * URGENT_NANOS_PER_MISS >= elapsedNanos;
            windowNanos += elapsedNanos;
            windowMisses += misses;
        }
        return isUrgent;
    }
}
