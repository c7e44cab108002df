package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.RecordChunk;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.port.StoreView;
import io.quorate.core.port.StoredChange;
import io.quorate.core.redis.RedisEnvironment.Stored;
import io.quorate.storage.ChunkedSnapshotSource;
import io.quorate.storage.store.ContentDigest;
import io.quorate.storage.store.GenerationRule;
import io.quorate.storage.store.ReplicaState;
import io.quorate.storage.store.Shrinkage;
import io.quorate.storage.store.SpaceKey;
import io.quorate.storage.store.StoreFormat;
import io.quorate.storage.store.StoreOpenException;
import io.quorate.storage.store.cache.CachedReplica;
import io.quorate.storage.store.cache.Prewarmer;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Snapshot;

/**
 * Stores replicas in one RocksDB database, for a {@link RocksStore}. That class explains the design, and {@link
 * io.quorate.core.port.KeyValueStore} specifies the methods of the same names.
 *
 * <p>Thread-safe. Calls block in native code, so they should run on platform threads. After {@link #close}, every call
 * throws {@link IllegalStateException}.
 */
final class DatabaseStore implements AutoCloseable {

    private static final int MAX_READ_ATTEMPTS = 16;
    private static final int MAX_SINGLY_DELETED_PAGES = 1_024;

    /**
     * Each installed snapshot flushes a file, however small, and every fourth would make RocksDB rewrite a whole level.
     * While snapshots arrive, a compaction therefore waits for this many more files, or for their total size.
     */
    private static final int SNAPSHOT_FILES = 8;

    final RocksDatabase database;
    final RocksCounts counts;
    final RocksReclaimer reclaimer;

    private final RocksReplicas replicas;
    private final RocksExpiries expiries;
    private final AtomicBoolean stagedSinceSync = new AtomicBoolean();

    /** Takes a partition whose replica begins to cache whole records. It must not block. */
    volatile IntConsumer onFirstRead = _ -> {};

    private DatabaseStore(RocksDatabase database, RocksReplicas replicas) {
        this.database = database;
        this.replicas = replicas;
        this.expiries = new RocksExpiries(database);
        Shrinkage shrinkage = new Shrinkage();
        this.counts = new RocksCounts(database, replicas, shrinkage);
        this.reclaimer = new RocksReclaimer(database, replicas, expiries, shrinkage);
    }

    /**
     * Opens or creates the store and removes incomplete snapshots. Fails if the store is already open, has a newer
     * format, or is corrupt.
     *
     * @param corrupted whether files are known to be corrupt; opens leniently, so that the others can be read
     */
    static DatabaseStore open(Path directory, RocksMemory memory, boolean corrupted) throws StoreOpenException {
        RocksDatabase database = RocksDatabase.open(directory, memory, corrupted);
        try (var _ = database.enter()) {
            RocksReplicas replicas = RocksReplicas.load(database);
            if (database.aggregatedProperty("rocksdb.num-blob-files") > 0) {
                database.maintenance.submit(database.blobs::adjust);
            }
            return new DatabaseStore(database, replicas);
        } catch (StoreOpenException | RuntimeException e) {
            database.close();
            throw e;
        }
    }

    Map<Integer, ReplicaMeta> replicas() {
        try (var _ = database.enter()) {
            Map<Integer, ReplicaMeta> metas = new TreeMap<>();
            replicas.states.forEach((partition, state) -> metas.put(partition, state.meta()));
            return metas;
        }
    }

    void write(ReplicaMeta meta, KeyRanges ranges, List<StoredChange> unpaced) {
        GenerationRule.checkBatch(meta, unpaced.size());
        List<StoredChange> changes = database.pacer.paced(unpaced);
        try (var _ = database.enter();
                RocksBatch batch = database.batch(RocksBatch.expectedBytes(changes))) {
            synchronized (replicas.lock(meta.partition())) {
                ReplicaState current = replicas.state(meta.partition());
                if (!GenerationRule.accepts(current == null ? null : current.meta(), meta)) {
                    return;
                }
                ReplicaState next = replicas.nextState(current, meta);
                KeyRanges cleared = ClearedRanges.merged(database, next, ranges);
                counts.update(batch, current, next, cleared, changes);
                Written written = cached(next)
                        .write(changes, System.nanoTime(), () -> write(batch, current, next, cleared, changes));
                database.compactor.deleted(written.cleared(), written.dropped());
                expiries.written(current, next, changes.size(), written.earliestExpiry());
            }
        }
    }

    /** The ranges of {@link DataKeys} that a batch has deleted, and the earliest expiry that it has added. */
    private record Written(KeyRanges cleared, KeyRanges dropped, long earliestExpiry) {}

    private Written write(
            RocksBatch batch,
            @Nullable ReplicaState current,
            ReplicaState state,
            KeyRanges cleared,
            List<StoredChange> changes) {
        int partition = state.meta().partition();
        KeyRanges deleted = dataKeys(state, Space.KEYS, cleared).union(dataKeys(state, Space.PAGES, cleared));
        batch.deleteKeys(deleted);
        KeyRanges dropped = KeyRanges.NONE;
        long earliestExpiry = Record.NEVER;
        for (StoredChange change : changes) {
            if (change.dropsCollection()) {
                dropped = drop(batch, state, change.key(), dropped);
            } else if (change.isDeletion()) {
                batch.deleteRecord(partition, state.keyGeneration(), new SpaceKey(change.space(), change.key()));
            } else {
                earliestExpiry = Math.min(earliestExpiry, batch.putRecord(partition, state.keyGeneration(), change));
            }
        }
        KeyRanges droppedKeys = dataKeys(state, Space.PAGES, dropped);
        batch.deleteKeys(droppedKeys);
        if (!cleared.isEmpty()) {
            cached(state).clear();
        } else if (!dropped.isEmpty()) {
            cached(state).dropPages(dropped);
        }
        replicas.change(batch, current, state);
        return new Written(deleted, droppedKeys, earliestExpiry);
    }

    private CachedReplica cached(ReplicaState state) {
        return database.cached(state.meta().partition(), state.keyGeneration());
    }

    /**
     * Deletes a small collection's pages one by one, because range tombstones slow down reads. For a large one, adds
     * its range.
     */
    private KeyRanges drop(RocksBatch batch, ReplicaState state, Bytes id, KeyRanges deleted) {
        KeyRanges range = new KeyRanges(List.of(id, PageKeys.end(id)));
        List<Bytes> bounds = dataKeys(state, Space.PAGES, range).bounds();
        List<byte[]> pages = new ArrayList<>();
        try (RocksCursor cursor = database.cursor(
                RocksFamily.DATA,
                bounds.getFirst().toArray(),
                bounds.getLast().toArray(),
                null,
                RocksRecords.MAX_TOMBSTONES)) {
            for (; cursor.valid(); cursor.next()) {
                if (pages.size() == MAX_SINGLY_DELETED_PAGES) {
                    return deleted.union(range);
                }
                pages.add(cursor.key());
            }
            if (cursor.stoppedAt().isPresent()) {
                return deleted.union(range);
            }
        } catch (CorruptionException reportedByReads) {
            return deleted.union(range);
        }
        for (byte[] page : pages) {
            batch.delete(RocksFamily.DATA, page);
            cached(state).remove(Space.PAGES, DataKeys.recordKey(page));
        }
        return deleted;
    }

    /** Translates the keys of a replica's space to {@link DataKeys}. Every range of the result has an end. */
    private static KeyRanges dataKeys(ReplicaState state, Space space, KeyRanges keys) {
        int generation = DataKeys.generation(space, state.keyGeneration());
        int partition = state.meta().partition();
        List<Bytes> bounds = new ArrayList<>();
        keys.bounds().forEach(bound -> bounds.add(Bytes.wrap(DataKeys.of(partition, generation, bound))));
        if (bounds.size() % 2 == 1) {
            bounds.add(Bytes.wrap(DataKeys.end(partition, generation)));
        }
        return new KeyRanges(bounds);
    }

    void sync() {
        try (var _ = database.enter()) {
            database.deferCompaction(stagedSinceSync.getAndSet(false) ? SNAPSHOT_FILES : 0);
            counts.catchUp();
            replicas.flush();
            database.compactor.resume();
        }
    }

    Optional<Record> read(int partition, Space space, Bytes key) {
        return decoded(partition, space, key, value(partition, space, key, database::value));
    }

    Optional<Stored> readCached(int partition, Space space, Bytes key) {
        byte[] encoded = value(partition, space, key, database::cachedValue);
        return CachedReplica.isUnknown(encoded)
                ? Optional.empty()
                : Optional.of(new Stored(decoded(partition, space, key, encoded)));
    }

    private byte @Nullable [] value(
            int partition, Space space, Bytes key, BiFunction<RocksFamily, byte[], byte @Nullable []> reading) {
        return readCurrent(partition, keyGeneration -> {
            CachedReplica cached = database.cached(partition, keyGeneration);
            if (space.isClientData()) {
                startReading(partition, cached);
            }
            byte[] record = cached.read(space, key, () -> {
                byte[] dataKey = DataKeys.of(partition, DataKeys.generation(space, keyGeneration), key);
                byte[] stored = reading.apply(RocksFamily.of(space), dataKey);
                if (space.isClientData() && !CachedReplica.isUnknown(stored)) {
                    database.records.missed();
                }
                return stored;
            });
            // A read that needs the disk is repeated, and counts then.
            if (space.isClientData() && !CachedReplica.isUnknown(record)) {
                database.records.read();
            }
            return record;
        });
    }

    void expectReads(int partition) {
        ReplicaState state = replicas.state(partition);
        if (state != null && state.meta().present()) {
            startReading(partition, cached(state));
        }
    }

    private void startReading(int partition, CachedReplica cached) {
        if (cached.startReading()) {
            onFirstRead.accept(partition);
        }
    }

    private Optional<Record> decoded(int partition, Space space, Bytes key, byte @Nullable [] encoded) {
        return Optional.ofNullable(encoded).map(bytes -> database.decoded(partition, new SpaceKey(space, key), bytes));
    }

    List<KeyedRecord> recordsFrom(int partition, Space space, Bytes from, int limit) {
        List<KeyedRecord> records = readCurrent(
                partition, keyGeneration -> records(partition, keyGeneration).from(space, from, limit));
        return records == null ? List.of() : records;
    }

    RecordChunk scan(int partition, Bytes prefix, Bytes from, int limit) {
        RecordChunk chunk = readCurrent(
                partition, keyGeneration -> records(partition, keyGeneration).scan(Space.KEYS, prefix, from, limit));
        return chunk == null ? RecordChunk.END : chunk;
    }

    Prewarmer.Step prewarm(int partition, Space space, Bytes from, boolean isUrgent) {
        Supplier<Prewarmer.Step> step = () -> locked(
                partition,
                now -> records(partition, now.keyGeneration()).prewarm(space, from),
                () -> new Prewarmer.Step(0, 0, Optional.empty()));
        return isUrgent ? step.get() : database.pacer.prewarm(step);
    }

    /** Reads the current state of a replica under the partition lock. */
    private <T> T locked(int partition, Function<ReplicaState, T> reading, Supplier<T> ifAbsent) {
        try (var _ = database.enter()) {
            synchronized (replicas.lock(partition)) {
                ReplicaState now = replicas.state(partition);
                return now == null || !now.meta().present() ? ifAbsent.get() : reading.apply(now);
            }
        }
    }

    private RocksRecords records(int partition, int keyGeneration) {
        return new RocksRecords(database, partition, keyGeneration, null);
    }

    Expiries expired(int partition, long fromMillis, long logTimeMillis, int limit) {
        return locked(
                partition,
                now -> expiries.find(now, fromMillis, logTimeMillis, limit),
                () -> new Expiries(List.of(), Record.NEVER));
    }

    Optional<List<KeyCounts>> counts(int partition, KeyRanges cleared, Stream<StoredChange> changes) {
        try (var _ = database.enter()) {
            return database.pacer.withoutPauses(() -> counts.after(partition, cleared, changes));
        }
    }

    long digest(int partition) {
        Long digest = readCurrent(partition, keyGeneration -> digest(partition, keyGeneration));
        return digest == null ? new ContentDigest().value() : digest;
    }

    private long digest(int partition, int keyGeneration) {
        ContentDigest digest = new ContentDigest();
        Snapshot snapshot = database.acquireSnapshot();
        try {
            RocksRecords records = new RocksRecords(database, partition, keyGeneration, snapshot);
            for (Space space : Space.values()) {
                try (RocksCursor cursor = records.cursor(space, Bytes.EMPTY, Integer.MAX_VALUE)) {
                    for (; cursor.valid(); cursor.next()) {
                        ByteBuffer key = ByteBuffer.wrap(cursor.key()).position(DataKeys.PREFIX_BYTES);
                        digest.add(space, key, ByteBuffer.wrap(cursor.value()));
                    }
                }
            }
        } finally {
            database.releaseSnapshot(snapshot);
        }
        return digest.value();
    }

    SnapshotSource openSnapshot(int partition) {
        return locked(
                partition, now -> records(partition, now.keyGeneration()).openSnapshot(), ChunkedSnapshotSource::empty);
    }

    StoreView openView(int partition) {
        // A fresh key generation has no records.
        return locked(
                partition,
                now -> view(partition, now),
                () -> new RocksView(
                        database, partition, replicas.freshKeyGeneration(), (_, _) -> null, Optional.empty()));
    }

    private StoreView view(int partition, ReplicaState now) {
        CachedReplica.Reader cached = cached(now)
                .asOfNow(() -> replicas.state(partition) instanceof ReplicaState(var meta, int keyGeneration)
                        && meta.present()
                        && keyGeneration == now.keyGeneration());
        return new RocksView(
                database,
                partition,
                now.keyGeneration(),
                cached,
                counts.after(partition, KeyRanges.NONE, Stream.empty()));
    }

    RocksSnapshotSink stageSnapshot(int partition) {
        try (var _ = database.enter()) {
            stagedSinceSync.set(true);
            database.deferCompaction(SNAPSHOT_FILES);
            return new RocksSnapshotSink(database, replicas, partition, counts.isCompact);
        }
    }

    /** Returns the replica's generation, or -1 if it is not stored here. */
    int generation(int partition) {
        ReplicaState state = replicas.state(partition);
        return state == null ? -1 : state.meta().generation();
    }

    /** Stops compactions and marks the format as migrating, so that releases without migration reject the store. */
    void startMigration() {
        try (var _ = database.enter();
                RocksBatch batch = database.batch(0)) {
            database.stopCompacting();
            batch.putFormat(StoreFormat.MIGRATING);
            batch.write();
            database.flush();
        }
    }

    /** Reclaims the space of a migrated replica. */
    void deleteKeys(int partition) {
        ReplicaState state = replicas.state(partition);
        if (state != null) {
            try (var _ = database.enter()) {
                database.removeUnreferenced(partition, state.keyGeneration());
            }
        }
    }

    @Override
    public void close() {
        counts.close();
        database.close();
    }

    /**
     * Reads under the current key generation, and retries if a snapshot replaced it meanwhile, because the old keys may
     * have been deleted during the read. Returns null if there is no replica.
     */
    private <T> @Nullable T readCurrent(int partition, IntFunction<@Nullable T> reading) {
        try (var _ = database.enter()) {
            for (int attempt = 0; attempt < MAX_READ_ATTEMPTS; attempt++) {
                ReplicaState before = replicas.state(partition);
                if (before == null || !before.meta().present()) {
                    return null;
                }
                T result = reading.apply(before.keyGeneration());
                ReplicaState after = replicas.state(partition);
                if (after != null && after.keyGeneration() == before.keyGeneration()) {
                    return result;
                }
            }
        }
        throw new IllegalStateException(
                "partition " + partition + " was replaced " + MAX_READ_ATTEMPTS + " times during one read");
    }
}
