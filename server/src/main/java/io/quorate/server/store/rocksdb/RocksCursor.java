package io.quorate.server.store.rocksdb;

import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/** An ascending range iterator over a column family. Used by one thread, which must hold a database permit. */
final class RocksCursor implements AutoCloseable {
    private static final long READ_AHEAD_BYTES = 256L << 10;

    private final RocksDatabase database;
    private final byte[] from;
    private final Slice end;
    private final ReadOptions options;
    private final RocksIterator iterator;

    RocksCursor(
            RocksDatabase database,
            RocksDB db,
            ColumnFamilyHandle family,
            byte[] from,
            byte[] end,
            @Nullable Snapshot snapshot) {
        this.database = database;
        this.from = from;
        this.end = new Slice(end);
        // Do not let long scans evict the block cache.
        this.options = new ReadOptions()
                .setIterateUpperBound(this.end)
                .setFillCache(false)
                .setReadaheadSize(READ_AHEAD_BYTES);
        if (snapshot != null) {
            options.setSnapshot(snapshot);
        }
        this.iterator = db.newIterator(family, options);
        iterator.seek(from);
    }

    /** Whether the cursor is at an entry; throws {@link io.quorate.core.port.CorruptionException} on corruption. */
    boolean valid() {
        if (iterator.isValid()) {
            return true;
        }
        try {
            iterator.status();
        } catch (RocksDBException e) {
            throw database.readFailure(from, e);
        }
        return false;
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

    @Override
    public void close() {
        iterator.close();
        options.close();
        end.close();
    }
}
