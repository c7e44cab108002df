package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.port.SnapshotSink;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import io.quorate.storage.store.GenerationRule;
import io.quorate.storage.store.KeyCountsV1;
import io.quorate.storage.store.ReplicaState;
import io.quorate.storage.store.SnapshotChunkReader;
import io.quorate.storage.store.SpaceKey;
import io.quorate.storage.store.rocksdb.layout.MetaKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Receives a snapshot under a fresh key generation, which is marked as unreferenced until the install.
 *
 * <p>An atomic flush persists a prefix of all writes, so keys on disk always have either the marker or a replica that
 * owns them. Marked keys left by a crash are removed at startup.
 */
final class RocksSnapshotSink implements SnapshotSink {
    final RocksDatabase database;
    final int keyGeneration;

    /** The counts, if they are known. Otherwise the installed replica is counted in the background. */
    @Nullable
    List<KeyCounts> compactCounts;

    private final RocksReplicas replicas;
    private final int partition;
    private final SnapshotChunkReader chunks = new SnapshotChunkReader();
    private boolean finished;

    /** Requires a database permit. */
    RocksSnapshotSink(RocksDatabase database, RocksReplicas replicas, int partition) {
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
                SpaceKey at = new SpaceKey(pair.space(), pair.key());
                batch.putRecord(partition, keyGeneration, at, pair.record());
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
                if (compactCounts != null) {
                    Bytes counts = KeyCountsV1.encode(next, true, compactCounts);
                    batch.put(RocksFamily.META, MetaKeys.counts(partition), counts.toArray());
                }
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
