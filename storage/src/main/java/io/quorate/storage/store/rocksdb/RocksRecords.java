package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.port.RecordChunk;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import io.quorate.storage.ChunkedSnapshotSource;
import io.quorate.storage.store.SpaceKey;
import io.quorate.storage.store.cache.CachedReplica;
import io.quorate.storage.store.cache.Prewarmer;
import io.quorate.storage.store.cache.StoredKeys;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Snapshot;

/**
 * Reads ranges of the records of one key generation. Callers must hold a database permit.
 *
 * @param snapshot null for the current state
 */
record RocksRecords(
        RocksDatabase database,
        int partition,
        int keyGeneration,
        @Nullable Snapshot snapshot) {
    /** The tombstones, and the records under them, that end a chunk. Crossing them takes about a millisecond. */
    static final int MAX_TOMBSTONES = 4_096;

    private static final long MAX_CHUNK_BYTES = 1 << 20;
    private static final int BUFFER_BYTES = 2_048;
    private static final int KEYS_PER_STEP = 512;
    private static final int MAX_SNAPSHOT_RECORDS = 4_096;

    /** A scan of up to this many keys caches its blocks, because the next page begins in one of them. */
    private static final int MAX_CACHED_KEYS = 128;

    /** The result acquires its own permits. */
    StoredKeys keys() {
        return new StoredKeys() {
            @Override
            public long bytes() {
                try (var _ = database.enter()) {
                    return sizeBytes(Space.KEYS);
                }
            }

            @Override
            public List<Bytes> from(Bytes first) {
                return database.pacer.prewarm(() -> {
                    try (var _ = database.enter()) {
                        return RocksRecords.this.from(Space.KEYS, first, KEYS_PER_STEP).stream()
                                .map(KeyedRecord::key)
                                .toList();
                    }
                });
            }
        };
    }

    long sizeBytes(Space space) {
        int generation = DataKeys.generation(space, keyGeneration);
        return database.sizeBytes(
                RocksFamily.of(space), DataKeys.begin(partition, generation), DataKeys.end(partition, generation));
    }

    /** Iterates over a space from this key on. */
    RocksCursor cursor(Space space, Bytes from, int maxTombstones) {
        int generation = DataKeys.generation(space, keyGeneration);
        byte[] first = DataKeys.of(partition, generation, from);
        byte[] end = DataKeys.end(partition, generation);
        return database.cursor(RocksFamily.of(space), first, end, snapshot, maxTombstones);
    }

    /** Caches some records from this key on. Requires the partition lock, so that no write replaces them meanwhile. */
    Prewarmer.Step prewarm(Space space, Bytes from) {
        CachedReplica cached = database.cached(partition, keyGeneration);
        int records = 0;
        long bytes = 0;
        try (RocksCursor cursor = cursor(space, from, MAX_TOMBSTONES)) {
            for (; cursor.valid(); cursor.next()) {
                Bytes key = DataKeys.recordKey(cursor.key());
                byte[] record = cursor.value();
                cached.prewarm(space, key, Bytes.wrap(record));
                bytes += key.length() + record.length;
                if (++records == KEYS_PER_STEP || bytes >= MAX_CHUNK_BYTES) {
                    return new Prewarmer.Step(records, bytes, Optional.of(key.successor()));
                }
            }
            return new Prewarmer.Step(records, bytes, cursor.stoppedAt().map(DataKeys::recordKey));
        }
    }

    /** Takes a snapshot of all records. Requires the partition lock; the result acquires its own permits. */
    SnapshotSource openSnapshot() {
        Snapshot taken = database.acquireSnapshot();
        Stream<KeyRecord> all = Stream.of(Space.values())
                .map(new RocksRecords(database, partition, keyGeneration, taken)::stream)
                .reduce(Stream.empty(), Stream::concat);
        long bytes = Stream.of(Space.values()).mapToLong(this::sizeBytes).sum();
        return new ChunkedSnapshotSource(all.iterator(), bytes, () -> database.releaseSnapshot(taken));
    }

    /** Reads lazily. Each chunk uses a new iterator, because a long-lived one would pin memtables for a whole transfer. */
    private Stream<KeyRecord> stream(Space space) {
        RecordChunk start = new RecordChunk(List.of(), Optional.of(Bytes.EMPTY), 0);
        return Stream.iterate(start, chunk -> !chunk.equals(RecordChunk.END), chunk -> {
                    try (var _ = database.enter()) {
                        return chunk.next()
                                .map(from -> scan(space, Bytes.EMPTY, from, MAX_SNAPSHOT_RECORDS, Integer.MAX_VALUE))
                                .orElse(RecordChunk.END);
                    }
                })
                .flatMap(chunk -> chunk.records().stream())
                .map(each -> new KeyRecord(space, each.key(), each.record()));
    }

    /** Implements {@link io.quorate.core.port.KeyValueStore#recordsFrom}. */
    List<KeyedRecord> from(Space space, Bytes from, int limit) {
        return scan(space, Bytes.EMPTY, from, limit, Integer.MAX_VALUE).records();
    }

    /** Implements {@link io.quorate.core.port.KeyValueStore#scan}. */
    RecordChunk scan(Space space, Bytes prefix, Bytes from, int limit) {
        return scan(space, prefix, from, limit, MAX_TOMBSTONES);
    }

    private RecordChunk scan(Space space, Bytes prefix, Bytes from, int limit, int maxTombstones) {
        int generation = DataKeys.generation(space, keyGeneration);
        byte[] first = DataKeys.of(partition, generation, from);
        byte[] end = after(DataKeys.of(partition, generation, prefix));
        List<KeyedRecord> records = new ArrayList<>();
        byte[] buffer = new byte[BUFFER_BYTES];
        long bytes = 0;
        boolean fillsCache = space == Space.KEYS && limit <= MAX_CACHED_KEYS;
        try (RocksCursor cursor =
                new RocksCursor(database, RocksFamily.of(space), first, end, snapshot, maxTombstones, fillsCache)) {
            for (; cursor.valid(); cursor.next()) {
                Bytes dataKey = cursor.key(buffer);
                Bytes key = dataKey.slice(DataKeys.PREFIX_BYTES, dataKey.length());
                byte[] value = cursor.value(buffer);
                Record record = database.decoded(partition, new SpaceKey(space, key), value);
                records.add(new KeyedRecord(key, record));
                bytes += key.length() + value.length;
                if (records.size() >= limit || bytes >= MAX_CHUNK_BYTES) {
                    return new RecordChunk(records, Optional.of(key.successor()), cursor.tombstones());
                }
            }
            cursor.stoppedAt().ifPresent(stop -> database.compactor.crossed(first, stop));
            return new RecordChunk(records, cursor.stoppedAt().map(DataKeys::recordKey), cursor.tombstones());
        }
    }

    /** Returns the least key after all that have the prefix, which begins with a partition and so is not all 0xFF. */
    private static byte[] after(byte[] prefix) {
        int length = prefix.length;
        while (prefix[length - 1] == (byte) 0xFF) {
            length--;
        }
        byte[] end = Arrays.copyOf(prefix, length);
        end[length - 1]++;
        return end;
    }
}
