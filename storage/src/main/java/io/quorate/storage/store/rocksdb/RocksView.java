package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.RecordChunk;
import io.quorate.core.port.StoreView;
import io.quorate.storage.store.CloseGuard;
import io.quorate.storage.store.SpaceKey;
import io.quorate.storage.store.cache.CachedReplica;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.Snapshot;

/**
 * A partition in a RocksDB snapshot. Until the partition is written again, its cached records are those of the snapshot.
 * Pages bypass the block cache, where a walk would evict the blocks in use.
 */
final class RocksView implements StoreView {
    private final RocksDatabase database;
    private final int partition;
    private final int keyGeneration;
    private final Snapshot snapshot;
    private final ReadOptions caching;
    private final ReadOptions notCaching;
    private final RocksRecords records;
    private final PageReadAhead pages;
    private final KeyReadAhead keys;
    private final CachedReplica.Reader cached;
    private final Optional<List<KeyCounts>> counts;
    private boolean closed;

    /** Takes the snapshot. Requires a database permit and the partition lock. */
    RocksView(
            RocksDatabase database,
            int partition,
            int keyGeneration,
            CachedReplica.Reader cached,
            Optional<List<KeyCounts>> counts) {
        this.cached = cached;
        this.counts = counts;
        this.database = database;
        this.partition = partition;
        this.keyGeneration = keyGeneration;
        this.snapshot = database.acquireSnapshot();
        this.caching = new ReadOptions().setSnapshot(snapshot);
        this.notCaching = new ReadOptions().setSnapshot(snapshot).setFillCache(false);
        this.records = new RocksRecords(database, partition, keyGeneration, snapshot);
        this.keys = new KeyReadAhead(database, snapshot, key -> database.value(RocksFamily.DATA, key, caching));
        this.pages = new PageReadAhead(
                key -> read(Space.PAGES, key, notCaching),
                (prefix, limit) -> records.scan(Space.PAGES, prefix, prefix, limit));
    }

    @Override
    public synchronized void skipNextWrite() {
        cached.skipNextWrite();
    }

    @Override
    public synchronized Optional<Record> read(Space space, Bytes key) {
        try (var _ = enter()) {
            byte[] known = cached.read(space, key);
            if (!CachedReplica.isUnknown(known)) {
                return decoded(space, key, known);
            }
            return switch (space) {
                case KEYS -> decoded(space, key, keys.value(partition, keyGeneration, key));
                case PAGES -> pages.read(key);
                case SYSTEM -> read(space, key, caching);
            };
        }
    }

    private Optional<Record> read(Space space, Bytes key, ReadOptions options) {
        byte[] dataKey = DataKeys.of(partition, DataKeys.generation(space, keyGeneration), key);
        return decoded(space, key, database.value(RocksFamily.of(space), dataKey, options));
    }

    private Optional<Record> decoded(Space space, Bytes key, byte @Nullable [] encoded) {
        return Optional.ofNullable(encoded).map(bytes -> database.decoded(partition, new SpaceKey(space, key), bytes));
    }

    @Override
    public synchronized List<KeyedRecord> recordsFrom(Bytes from, int limit) {
        try (var _ = enter()) {
            return records.from(Space.KEYS, from, limit);
        }
    }

    @Override
    public synchronized RecordChunk scan(Bytes prefix, Bytes from, int limit) {
        try (var _ = enter()) {
            return records.scan(Space.KEYS, prefix, from, limit);
        }
    }

    @Override
    public Optional<List<KeyCounts>> counts() {
        return counts;
    }

    private CloseGuard.Permit enter() {
        if (closed) {
            throw new IllegalStateException("the view of partition " + partition + " is closed");
        }
        return database.enter();
    }

    @Override
    public synchronized void close() {
        closed = true;
        pages.clear();
        caching.close();
        notCaching.close();
        database.releaseSnapshot(snapshot);
    }
}
