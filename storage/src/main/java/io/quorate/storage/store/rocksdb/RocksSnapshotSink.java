package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.core.port.KeyTally;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.port.SnapshotSink;
import io.quorate.core.port.StoredChange;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import io.quorate.storage.store.GenerationRule;
import io.quorate.storage.store.KeyCountsV1;
import io.quorate.storage.store.ReplicaState;
import io.quorate.storage.store.SnapshotChunkReader;
import io.quorate.storage.store.rocksdb.layout.MetaKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.util.List;
import java.util.Optional;

/**
 * Receives a snapshot under a fresh key generation, which is marked as unreferenced until the install.
 *
 * <p>An atomic flush persists a prefix of all writes, so keys on disk always have either the marker or a replica that
 * owns them. Marked keys left by a crash are removed at startup.
 */
final class RocksSnapshotSink implements SnapshotSink {
    final RocksDatabase database;
    final int keyGeneration;

    /** They are stored with the install, so that the replica needs no recount. */
    final KeyTally counts;

    private final boolean isCompact;
    private final RocksReplicas replicas;
    private final int partition;
    private final SnapshotChunkReader chunks = new SnapshotChunkReader();
    private boolean finished;

    /** Requires a database permit. */
    RocksSnapshotSink(RocksDatabase database, RocksReplicas replicas, int partition, boolean isCompact) {
        this.isCompact = isCompact;
        this.counts = new KeyTally(List.of(), isCompact);
        this.database = database;
        this.replicas = replicas;
        this.partition = partition;
        this.keyGeneration = replicas.freshKeyGeneration();
        try (RocksBatch batch = database.batch(0)) {
            batch.markUnreferenced(partition, keyGeneration);
            batch.write();
        }
    }

    @Override
    public void add(Bytes chunk) {
        checkUnfinished();
        try (var _ = database.enter();
                RocksBatch batch = database.batch(2 * chunk.length())) {
            for (KeyRecord pair : chunks.pairs(chunk)) {
                StoredChange change = new StoredChange(pair.space(), pair.key(), Optional.of(pair.record()));
                batch.putRecord(partition, keyGeneration, change);
                if (pair.space().isClientData()) {
                    counts.add(pair.space(), pair.key(), change.encodedRecord(), 1);
                }
            }
            batch.write();
        }
    }

    @Override
    public void install(ReplicaMeta meta) {
        checkUnfinished();
        try (var _ = database.enter();
                RocksBatch batch = database.batch(0)) {
            synchronized (replicas.lock(partition)) {
                ReplicaState current = replicas.state(partition);
                GenerationRule.checkInstall(current == null ? null : current.meta(), meta, partition);
                batch.unmarkUnreferenced(partition, keyGeneration);
                ReplicaState next = new ReplicaState(meta, keyGeneration);
                Bytes encoded = KeyCountsV1.encode(next, isCompact, counts.counts());
                batch.put(RocksFamily.META, MetaKeys.counts(partition), encoded.toArray());
                replicas.change(batch, current, next);
            }
            finished = true;
            replicas.flush();
        }
    }

    @Override
    public void abandon() {
        if (!finished) {
            finished = true;
            try (var _ = database.enter()) {
                database.removeUnreferenced(partition, keyGeneration);
            }
        }
    }

    private void checkUnfinished() {
        if (finished) {
            throw new IllegalStateException(
                    "the snapshot of partition " + partition + " was already installed or abandoned");
        }
    }
}
