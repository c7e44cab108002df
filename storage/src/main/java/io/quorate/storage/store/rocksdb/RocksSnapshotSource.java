package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.storage.store.SpaceKey;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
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
    private final RocksRecords records;
    private final long estimatedBytes;
    private final KeyRecordsV1.Packer packer = new KeyRecordsV1.Packer();
    private final Deque<Space> remaining = new ArrayDeque<>(List.of(Space.values()));

    /** The next key of the first remaining space. */
    private Bytes from = Bytes.EMPTY;

    private boolean closed;

    /** Takes the snapshot. Requires a database permit and the partition lock. */
    RocksSnapshotSource(RocksDatabase database, int partition, int keyGeneration) {
        this.database = database;
        this.partition = partition;
        this.snapshot = database.acquireSnapshot();
        this.records = new RocksRecords(database, partition, keyGeneration, snapshot);
        this.estimatedBytes = remaining.stream().mapToLong(records::sizeBytes).sum();
    }

    @Override
    public Optional<Bytes> next(int maxBytes) {
        if (closed) {
            throw new IllegalStateException("the snapshot of partition " + partition + " is closed");
        }
        try (var _ = database.enter()) {
            while (!remaining.isEmpty() && addRemaining(remaining.getFirst(), maxBytes)) {
                remaining.removeFirst();
                from = Bytes.EMPTY;
            }
        }
        return packer.isEmpty() ? Optional.empty() : Optional.of(packer.finishChunk());
    }

    /** Adds the remaining records of the space; returns false if the chunk fills up first. */
    private boolean addRemaining(Space space, int maxBytes) {
        try (RocksCursor cursor = records.cursor(space, from, Integer.MAX_VALUE)) {
            for (; cursor.valid(); cursor.next()) {
                Bytes key = DataKeys.recordKey(cursor.key());
                Record record = database.decoded(partition, new SpaceKey(space, key), cursor.value());
                if (!packer.add(space, key, record, maxBytes)) {
                    from = key;
                    return false;
                }
            }
        }
        return true;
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
