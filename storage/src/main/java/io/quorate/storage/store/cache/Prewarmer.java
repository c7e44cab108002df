package io.quorate.storage.store.cache;

import io.quorate.api.Bytes;
import io.quorate.core.log.Space;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fills the record cache with a paced scan of each replica that begins to be read (ADR 76). It ends when its thread is interrupted. */
public final class Prewarmer implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Prewarmer.class);
    private static final long LOGGED_BYTES = 64 << 20;

    /** Reads consecutive records of a replica into the cache. It may pause. */
    public interface Store {
        Step prewarm(int partition, Space space, Bytes from);
    }

    /**
     * @param bytes of the keys and records that were read, including those that are too large for the cache
     * @param next where to continue; empty at the end
     */
    public record Step(int records, long bytes, Optional<Bytes> next) {}

    private final RecordCache cache;
    private final Store store;
    private final Duration delay;

    /** A replica is added at most once in {@link CachedReplica#UNREAD_NANOS}, or after a snapshot. */
    private final BlockingQueue<Integer> partitions = new LinkedBlockingQueue<>();

    private long readBytes;

    public Prewarmer(RecordCache cache, Store store, Duration delay) {
        this.cache = cache;
        this.store = store;
        this.delay = delay;
    }

    public void add(int partition) {
        partitions.add(partition);
    }

    @Override
    public void run() {
        try {
            Thread.sleep(delay);
            while (true) {
                scan(partitions.take());
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reads as much as the cache has room for. Pages come first, because a command loads the levels of a tree in turn. */
    public void scan(int partition) throws InterruptedException {
        long limitBytes = cache.freeBytes();
        readBytes = 0;
        try {
            scan(partition, Space.PAGES, limitBytes);
            scan(partition, Space.KEYS, limitBytes);
        } catch (RuntimeException closedOrUnreadable) {
            // Reads and the scrubber report the cause.
            LOG.debug("Cannot prewarm the cache", closedOrUnreadable);
        }
        if (readBytes >= LOGGED_BYTES) {
            LOG.info("Read {} MiB of partition {} to prewarm the cache", readBytes >> 20, partition);
        }
    }

    private void scan(int partition, Space space, long limitBytes) throws InterruptedException {
        for (Optional<Bytes> from = Optional.of(Bytes.EMPTY); from.isPresent() && readBytes < limitBytes; ) {
            Step step = store.prewarm(partition, space, from.get());
            readBytes += step.bytes() + step.records() * RecordCache.ENTRY_OVERHEAD_BYTES;
            from = step.next();
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }
}
