package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.storage.store.SpaceKey;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Snapshot;

/**
 * Reads a point-in-time snapshot of a partition.
 *
 * <p>Each chunk uses a new iterator, because a long-lived one would pin memtables for the whole transfer.
 */
final class RocksSnapshotSource implements SnapshotSource {
    private final RocksDatabase database;
    private final int partition;
    private final Snapshot snapshot;
    private final int keyGeneration;
    private final long estimatedBytes;
    private final KeyRecordsV1.Packer packer = new KeyRecordsV1.Packer();
    private final Deque<Space> remaining = new ArrayDeque<>(List.of(Space.values()));

    /** The next key of the first remaining space; null at its start. */
    private byte @Nullable [] from;

    private boolean closed;

    /** Takes the snapshot. Requires a database permit and the partition lock. */
    RocksSnapshotSource(RocksDatabase database, int partition, int keyGeneration) {
        this.database = database;
        this.partition = partition;
        this.snapshot = database.acquireSnapshot();
        this.keyGeneration = keyGeneration;
        this.estimatedBytes = remaining.stream()
                .mapToLong(space -> database.sizeBytes(RocksFamily.of(space), begin(space), end(space)))
                .sum();
    }

    private byte[] begin(Space space) {
        return DataKeys.begin(partition, DataKeys.generation(space, keyGeneration));
    }

    private byte[] end(Space space) {
        return DataKeys.end(partition, DataKeys.generation(space, keyGeneration));
    }

    @Override
    public Optional<Bytes> next(int maxBytes) {
        if (closed) {
            throw new IllegalStateException("the snapshot of partition " + partition + " is closed");
        }
        try (var _ = database.enter()) {
            while (!remaining.isEmpty() && addRemaining(remaining.getFirst(), maxBytes)) {
                remaining.removeFirst();
                from = null;
            }
        }
        return packer.isEmpty() ? Optional.empty() : Optional.of(packer.finishChunk());
    }

    /** Adds the remaining records of the space; returns false if the chunk fills up first. */
    private boolean addRemaining(Space space, int maxBytes) {
        try (RocksCursor cursor =
                database.cursor(RocksFamily.of(space), from == null ? begin(space) : from, end(space), snapshot)) {
            for (; cursor.valid(); cursor.next()) {
                if (!add(space, cursor.key(), cursor.value(), maxBytes)) {
                    from = cursor.key();
                    return false;
                }
            }
        }
        return true;
    }

    private boolean add(Space space, byte[] dataKey, byte[] encoded, int maxBytes) {
        Bytes key = DataKeys.recordKey(dataKey);
        Record record = database.decoded(partition, new SpaceKey(space, key), encoded);
        return packer.add(space, key, record, maxBytes);
    }

    @Override
    public long estimatedBytes() {
        return estimatedBytes;
    }

    @Override
    public void close() {
        closed = true;
        database.releaseSnapshot(snapshot);
    }
}
