package io.quorate.storage.store.rocksdb;

import io.quorate.api.Record;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.port.Expiries.Due;
import io.quorate.core.port.StoredChange;
import io.quorate.core.wire.RecordCodecV1;
import io.quorate.storage.store.ReplicaState;
import io.quorate.storage.store.ReplicaStateV3;
import io.quorate.storage.store.SpaceKey;
import io.quorate.storage.store.StoreFormat;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.ExpiryKeys;
import io.quorate.storage.store.rocksdb.layout.MetaKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** An atomic write batch. Used by one thread, which must hold a database permit. */
final class RocksBatch implements AutoCloseable {
    private static final int MAX_STAGED_BYTES = 128 << 10;
    private static final int MAX_EXPECTED_BYTES = 32 << 20;
    private static final int SAMPLED_CHANGES = 64;

    /** What a change takes besides its bytes, with an entry in the expiry index. */
    private static final int CHANGE_BYTES = 64;

    /** Two views of one direct buffer, because RocksDB takes only whole arrays. */
    private record Staging(ByteBuffer key, ByteBuffer value) {}

    private static final ThreadLocal<Staging> STAGING = ThreadLocal.withInitial(() -> {
        ByteBuffer buffer = ByteBuffer.allocateDirect(DataKeys.PREFIX_BYTES + MAX_STAGED_BYTES);
        return new Staging(buffer, buffer.duplicate());
    });

    private final RocksDatabase database;
    private final WriteBatch content;

    RocksBatch(RocksDatabase database, int expectedBytes) {
        this.database = database;
        this.content = new WriteBatch(expectedBytes);
    }

    /** Estimates the size generously. A batch that grows is copied to new memory, while unused room is never touched. */
    static int expectedBytes(List<StoredChange> changes) {
        int step = 1 + changes.size() / SAMPLED_CHANGES;
        long sampledBytes = IntStream.iterate(0, index -> index < changes.size(), index -> index + step)
                .mapToLong(index -> CHANGE_BYTES + changes.get(index).bytes().length())
                .sum();
        return Math.clamp(sampledBytes * step / 4 * 5, 0, MAX_EXPECTED_BYTES);
    }

    /** Puts a record, and its expiry index entry if it has a TTL; returns its expiry time. */
    long putRecord(int partition, int keyGeneration, StoredChange change) {
        RocksFamily family = RocksFamily.of(change.space());
        int generation = DataKeys.generation(change.space(), keyGeneration);
        if (change.bytes().length() > MAX_STAGED_BYTES) {
            put(
                    family,
                    DataKeys.of(partition, generation, change.key()),
                    change.encodedRecord().toArray());
        } else {
            Staging staging = STAGING.get();
            DataKeys.put(staging.key().clear(), partition, generation, change.bytes());
            int keyEnd = DataKeys.PREFIX_BYTES + change.keyLength();
            staging.value().limit(staging.key().position()).position(keyEnd);
            try {
                content.put(database.handle(family), staging.key().position(0).limit(keyEnd), staging.value());
            } catch (RocksDBException e) {
                throw database.failed("building a batch", e);
            }
        }
        long expiresMillis = RecordCodecV1.dueMillis(change.encodedRecord());
        if (expiresMillis != Record.NEVER) {
            Due due = new Due(change.space(), change.key(), expiresMillis);
            put(RocksFamily.EXPIRY, ExpiryKeys.of(partition, keyGeneration, due), new byte[0]);
        }
        return expiresMillis;
    }

    /** Deletes a record. Its expiry index entry is removed lazily, when it falls due. */
    void deleteRecord(int partition, int keyGeneration, SpaceKey at) {
        delete(
                RocksFamily.of(at.space()),
                DataKeys.of(partition, DataKeys.generation(at.space(), keyGeneration), at.key()));
    }

    /** Deletes the client keys in ranges of {@link DataKeys}, which have ends; see {@link #deleteRecord}. */
    void deleteKeys(KeyRanges keys) {
        keys.ranges()
                .forEach(range -> deleteRange(
                        RocksFamily.DATA,
                        range.start().toArray(),
                        range.end().orElseThrow().toArray()));
    }

    void deleteGeneration(int partition, int keyGeneration) {
        for (RocksFamily family : RocksFamily.GENERATIONS) {
            deleteRange(family, DataKeys.begin(partition, keyGeneration), DataKeys.end(partition, keyGeneration));
        }
        int pages = DataKeys.generation(Space.PAGES, keyGeneration);
        deleteRange(RocksFamily.DATA, DataKeys.begin(partition, pages), DataKeys.end(partition, pages));
    }

    private void deleteRange(RocksFamily family, byte[] begin, byte[] end) {
        try {
            content.deleteRange(database.handle(family), begin, end);
        } catch (RocksDBException e) {
            throw database.failed("building a batch", e);
        }
    }

    void putReplica(ReplicaState state) {
        put(
                RocksFamily.META,
                MetaKeys.replica(state.meta().partition()),
                ReplicaStateV3.encode(state).toArray());
    }

    void putFormat(int version) {
        put(RocksFamily.META, MetaKeys.format(), StoreFormat.encode(version).toArray());
    }

    void markUnreferenced(int partition, int keyGeneration) {
        put(RocksFamily.META, MetaKeys.unreferenced(partition, keyGeneration), new byte[0]);
    }

    void unmarkUnreferenced(int partition, int keyGeneration) {
        delete(RocksFamily.META, MetaKeys.unreferenced(partition, keyGeneration));
    }

    void write() {
        database.write(content);
    }

    void put(RocksFamily family, byte[] key, byte[] value) {
        try {
            content.put(database.handle(family), key, value);
        } catch (RocksDBException e) {
            throw database.failed("building a batch", e);
        }
    }

    void delete(RocksFamily family, byte[] key) {
        try {
            content.delete(database.handle(family), key);
        } catch (RocksDBException e) {
            throw database.failed("building a batch", e);
        }
    }

    @Override
    public void close() {
        content.close();
    }
}
