package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Snapshot;

/**
 * Reads the stored keys and pages. While the keys ascend and few other records lie between them,
 * it reads growing chunks, which is several times faster than point reads. After a chunk that was mostly wasted it
 * returns to point reads, for longer each time.
 *
 * <p>The records must not change meanwhile. Used by one thread at a time, which must hold a database permit.
 */
final class KeyReadAhead {

    private static final int MIN_POINT_READS = 16;
    private static final int MAX_POINT_READS = 4_096;
    private static final int MIN_CHUNK_RECORDS = 32;
    private static final int MAX_CHUNK_RECORDS = 1_024;
    private static final int MAX_CHUNK_BYTES = 256 << 10;

    /** A point read costs about as much as this many records of a chunk. */
    private static final int RECORDS_PER_POINT_READ = 4;

    /** Opening an iterator costs about as much as this many records. */
    private static final int RECORDS_PER_SEEK = 16;

    @SuppressWarnings("ArrayRecordComponent") // RocksDB returns arrays, and these are never compared.
    private record Stored(byte[] key, byte[] value) {}

    private final RocksDatabase database;
    private final @Nullable Snapshot snapshot;
    private final Function<byte[], byte @Nullable []> pointRead;

    /** All records from {@link #from} to {@link #to}, exclusive. */
    private final Deque<Stored> chunk = new ArrayDeque<>();

    private byte[] from = {};
    private byte[] to = {};

    /** What the chunk has saved, minus its cost, in records. */
    private int gain;

    private int chunkRecords = MIN_CHUNK_RECORDS;
    private int backoff = MIN_POINT_READS;
    private int pointReadsLeft = MIN_POINT_READS;

    /** @param snapshot null for the current state */
    KeyReadAhead(RocksDatabase database, @Nullable Snapshot snapshot, Function<byte[], byte @Nullable []> pointRead) {
        this.database = database;
        this.snapshot = snapshot;
        this.pointRead = pointRead;
    }

    byte @Nullable [] value(int partition, int generation, Bytes recordKey) {
        byte[] key = DataKeys.of(partition, generation, recordKey);
        if (!covers(key) && isChunkDue()) {
            load(key, DataKeys.end(partition, generation));
        }
        if (!covers(key)) {
            return pointRead.apply(key);
        }
        gain += RECORDS_PER_POINT_READ;
        from = key;
        while (!chunk.isEmpty() && Arrays.compareUnsigned(chunk.getFirst().key(), key) < 0) {
            chunk.removeFirst();
        }
        return !chunk.isEmpty() && Arrays.equals(chunk.getFirst().key(), key)
                ? chunk.getFirst().value()
                : null;
    }

    private boolean covers(byte[] key) {
        return Arrays.compareUnsigned(key, to) < 0 && Arrays.compareUnsigned(key, from) >= 0;
    }

    /** Judges the last chunk, unless the point reads that follow it have begun. */
    private boolean isChunkDue() {
        if (pointReadsLeft > 0) {
            return --pointReadsLeft == 0;
        }
        boolean hasPaid = gain > 0;
        chunkRecords = hasPaid ? Math.min(MAX_CHUNK_RECORDS, 2 * chunkRecords) : MIN_CHUNK_RECORDS;
        backoff = hasPaid ? MIN_POINT_READS : Math.min(MAX_POINT_READS, 4 * backoff);
        pointReadsLeft = hasPaid ? 0 : backoff;
        return hasPaid;
    }

    private void load(byte[] key, byte[] end) {
        chunk.clear();
        from = key;
        to = key;
        long bytes = 0;
        try (RocksCursor cursor = database.cursor(RocksFamily.DATA, key, end, snapshot, chunkRecords)) {
            boolean isValid = cursor.valid();
            for (; isValid && chunk.size() < chunkRecords && bytes < MAX_CHUNK_BYTES; isValid = cursor.valid()) {
                chunk.addLast(new Stored(cursor.key(), cursor.value()));
                bytes += chunk.getLast().key().length + chunk.getLast().value().length;
                cursor.next();
            }
            to = isValid ? cursor.key() : cursor.stoppedAt().orElse(end);
            gain = -(RECORDS_PER_SEEK + chunk.size() + cursor.tombstones());
        }
    }
}
