package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.wire.MalformedException;
import io.quorate.storage.store.GenerationRule;
import io.quorate.storage.store.ReplicaState;
import io.quorate.storage.store.ReplicaStateV3;
import io.quorate.storage.store.StoreFormat;
import io.quorate.storage.store.StoreOpenException;
import io.quorate.storage.store.rocksdb.layout.MetaKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The replicas' meta records, cached in memory and stored in the meta column family. Thread-safe. */
final class RocksReplicas {
    private static final int LOCKS = 64;

    private final RocksDatabase database;
    final Map<Integer, ReplicaState> states = new ConcurrentHashMap<>();
    private final Object[] locks = Stream.generate(Object::new).limit(LOCKS).toArray();
    private final AtomicInteger lastKeyGeneration = new AtomicInteger();
    private final Queue<ReplicaState> replaced = new ConcurrentLinkedQueue<>();

    private RocksReplicas(RocksDatabase database) {
        this.database = database;
    }

    /** Checks the format, loads the meta records and removes unreferenced keys. */
    static RocksReplicas load(RocksDatabase database) throws StoreOpenException {
        checkFormat(database);
        RocksReplicas replicas = new RocksReplicas(database);
        try (RocksCursor cursor = database.metaCursor(MetaKeys.REPLICA)) {
            for (; cursor.valid(); cursor.next()) {
                replicas.register(ReplicaStateV3.decode(Bytes.wrap(cursor.value())), cursor.key());
            }
            replicas.removeUnreferenced();
        } catch (MalformedException | CorruptionException e) {
            throw StoreFormat.corrupted(database.directory, "invalid replica meta record", e);
        }
        return replicas;
    }

    private static void checkFormat(RocksDatabase database) throws StoreOpenException {
        byte[] format = database.value(RocksFamily.META, MetaKeys.format());
        if (format != null) {
            StoreFormat.check(Bytes.wrap(format), database.directory);
            return;
        }
        if (database.lastSequence() > 0) {
            throw new StoreOpenException("Directory " + database.directory
                    + " contains a RocksDB database that was not created by Quorate. Use a different DATA_DIR.");
        }
        try (RocksBatch batch = database.batch(0)) {
            batch.putFormat(StoreFormat.CURRENT);
            batch.write();
        }
        database.flush();
    }

    private void register(ReplicaState state, byte[] key) {
        if (!Bytes.wrap(MetaKeys.replica(state.meta().partition())).equals(Bytes.wrap(key))) {
            throw new MalformedException("stored under another partition's key");
        }
        put(state);
        lastKeyGeneration.accumulateAndGet(state.keyGeneration(), Math::max);
    }

    private void removeUnreferenced() {
        try (RocksCursor cursor = database.metaCursor(MetaKeys.UNREFERENCED)) {
            for (; cursor.valid(); cursor.next()) {
                ByteBuffer key = ByteBuffer.wrap(cursor.key()).position(1);
                int partition = key.getInt();
                int keyGeneration = key.getInt();
                database.removeUnreferenced(partition, keyGeneration);
                lastKeyGeneration.accumulateAndGet(keyGeneration, Math::max);
            }
        }
    }

    @Nullable ReplicaState state(int partition) {
        return states.get(partition);
    }

    private void put(ReplicaState state) {
        states.put(state.meta().partition(), state);
    }

    /** The monitor that guards changes to a partition's state. */
    Object lock(int partition) {
        return locks[partition & (LOCKS - 1)];
    }

    /** Returns a key generation that no stored key uses. */
    int freshKeyGeneration() {
        return lastKeyGeneration.incrementAndGet();
    }

    /** Returns the state after a batch. A new replica generation gets a fresh key generation. */
    ReplicaState nextState(@Nullable ReplicaState current, ReplicaMeta meta) {
        return current != null && current.meta().generation() == meta.generation()
                ? new ReplicaState(meta, current.keyGeneration())
                : new ReplicaState(meta, freshKeyGeneration());
    }

    /** Writes the batch together with the new state. Requires the partition lock. */
    void change(RocksBatch batch, @Nullable ReplicaState current, ReplicaState next) {
        batch.putReplica(next);
        if (current == null || !GenerationRule.replaces(current.meta(), next.meta())) {
            batch.write();
            put(next);
        } else {
            batch.markUnreferenced(current.meta().partition(), current.keyGeneration());
            batch.write();
            put(next);
            replaced.add(current);
        }
    }

    /**
     * Flushes, then deletes the key generations that were replaced before the flush. By then the replacement is both
     * visible to readers and durable.
     */
    void flush() {
        List<ReplicaState> removable = List.copyOf(replaced);
        database.flush();
        for (ReplicaState obsolete : removable) {
            if (replaced.remove(obsolete)) {
                database.removeUnreferenced(obsolete.meta().partition(), obsolete.keyGeneration());
            }
        }
    }
}
