package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;

/** An ascending range iterator over a column family. Used by one thread, which must hold a database permit. */
final class RocksCursor implements AutoCloseable {
    /** RocksDB limits only the tombstones in a row, so they are counted in runs of this length. */
    private static final int RUN_TOMBSTONES = 256;

    private final RocksDatabase database;
    private final byte[] from;
    private final Slice end;
    private final ReadOptions options;
    private final RocksIterator iterator;
    private final int maxTombstones;
    private int tombstones;

    /** The target of the last seek. */
    private byte[] sought;

    private boolean hasStopped;

    /** @param fillsCache false for a long scan, which would evict the blocks in use */
    RocksCursor(
            RocksDatabase database,
            RocksFamily family,
            byte[] from,
            byte[] end,
            @Nullable Snapshot snapshot,
            int maxTombstones,
            boolean fillsCache) {
        this.maxTombstones = maxTombstones;
        this.sought = from;
        this.database = database;
        this.from = from;
        this.end = new Slice(end);
        // RocksDB reads further ahead the longer a scan lasts.
        this.options = new ReadOptions()
                .setIterateUpperBound(this.end)
                .setFillCache(fillsCache)
                .setMaxSkippableInternalKeys(maxTombstones == Integer.MAX_VALUE ? 0 : RUN_TOMBSTONES);
        if (snapshot != null) {
            options.setSnapshot(snapshot);
        }
        this.iterator = database.iterator(family, options);
        iterator.seek(from);
    }

    /** Whether the cursor is at an entry; throws {@link io.quorate.core.port.CorruptionException} on corruption. */
    boolean valid() {
        while (!iterator.isValid()) {
            if (hasStopped || !endsInTombstones()) {
                return false;
            }
            // The iterator retains the last key that it has skipped, although its contract does not promise that.
            byte[] skipped = iterator.key();
            if (Arrays.compareUnsigned(skipped, sought) <= 0 || Arrays.compareUnsigned(skipped, end.data()) >= 0) {
                throw new IllegalStateException("RocksDB did not report how far it has skipped tombstones");
            }
            sought = skipped;
            tombstones += RUN_TOMBSTONES;
            hasStopped = tombstones >= maxTombstones;
            if (!hasStopped) {
                iterator.seek(sought);
            }
        }
        return true;
    }

    /** Whether the iterator is invalid because it has crossed a run of tombstones. */
    private boolean endsInTombstones() {
        try {
            iterator.status();
            return false;
        } catch (RocksDBException e) {
            if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Incomplete) {
                return true;
            }
            throw database.readFailure(from, e);
        }
    }

    /** The tombstones that were crossed in long runs, including the records under them. */
    int tombstones() {
        return tombstones;
    }

    /** Returns the key at which to continue, if the cursor became invalid at its limit of tombstones. */
    Optional<byte[]> stoppedAt() {
        return hasStopped ? Optional.of(sought) : Optional.empty();
    }

    void next() {
        iterator.next();
    }

    byte[] key() {
        return iterator.key();
    }

    byte[] value() {
        return iterator.value();
    }

    /** Like {@link #key}, but valid only while the buffer is unchanged. Native code is slow to allocate arrays. */
    Bytes key(byte[] buffer) {
        int length = iterator.key(buffer);
        return length <= buffer.length ? Bytes.wrap(buffer, 0, length) : Bytes.wrap(key());
    }

    /** Like {@link #value}, but faster for a value that fits into the buffer. The result is a copy. */
    byte[] value(byte[] buffer) {
        int length = iterator.value(buffer);
        return length <= buffer.length ? Arrays.copyOf(buffer, length) : value();
    }

    @Override
    public void close() {
        iterator.close();
        options.close();
        end.close();
    }
}
