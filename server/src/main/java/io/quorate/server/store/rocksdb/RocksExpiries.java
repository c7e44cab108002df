package io.quorate.server.store.rocksdb;

import io.quorate.api.Record;
import io.quorate.core.port.DamagedException;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.Expiries.Due;
import io.quorate.server.store.ReplicaState;
import io.quorate.server.store.SpaceKey;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a replica's expired records in the expiry index.
 *
 * <p>Overwriting or deleting a record leaves a stale index entry, which is removed when it falls due. Callers must hold
 * a database permit and the partition lock, so that no batch rewrites a record between the check and the removal of its
 * entry.
 */
final class RocksExpiries {
    private static final Logger LOG = LoggerFactory.getLogger(RocksExpiries.class);

    /** Limits the work of a search that encounters many stale entries. */
    static final int MAX_REMOVED = 10_000;

    private static final int MAX_LIVE = 1_024;
    private static final int MIN_PURGED = 100;

    private final RocksDatabase database;

    RocksExpiries(RocksDatabase database) {
        this.database = database;
    }

    /** Implements {@link io.quorate.core.port.KeyValueStore#expired}. */
    Expiries find(ReplicaState state, long logTimeMillis, int limit) {
        return find(state, logTimeMillis, limit, MAX_REMOVED);
    }

    /** Removes stale entries faster than batches create them. Runs after each batch, because only leaders search. */
    void purgeStale(ReplicaState state, int changes) {
        try {
            find(state, state.meta().logTimeMillis(), MAX_LIVE, 2 * changes + MIN_PURGED);
        } catch (DamagedException found) {
            LOG.debug("Skipping the expiry index cleanup of damaged partition {}", found.partition());
        }
    }

    private Expiries find(ReplicaState state, long logTimeMillis, int limit, int maxRemoved) {
        int partition = state.meta().partition();
        int keyGeneration = state.keyGeneration();
        byte[] begin = DataKeys.begin(partition, keyGeneration);
        byte[] end = DataKeys.end(partition, keyGeneration);
        List<Due> due = new ArrayList<>();
        List<byte[]> stale = new ArrayList<>();
        long nextMillis = Record.NEVER;
        try (RocksCursor cursor = database.cursor(RocksFamily.EXPIRY, begin, end, null)) {
            for (; cursor.valid(); cursor.next()) {
                Due entry = ExpiryKeys.due(cursor.key());
                if (entry.expiresMillis() > logTimeMillis || due.size() == limit || stale.size() == maxRemoved) {
                    nextMillis = entry.expiresMillis();
                    break;
                }
                if (isLive(partition, keyGeneration, entry)) {
                    due.add(entry);
                } else {
                    stale.add(cursor.key());
                }
            }
        }
        remove(stale);
        return new Expiries(due, nextMillis);
    }

    /** Whether the entry's record exists and still has this expiry time. */
    private boolean isLive(int partition, int keyGeneration, Due entry) {
        byte[] dataKey = DataKeys.of(partition, keyGeneration, entry.key());
        byte[] encoded = database.value(RocksFamily.of(entry.space()), dataKey);
        SpaceKey at = new SpaceKey(entry.space(), entry.key());
        return encoded != null && database.decoded(partition, at, encoded).expiresMillis() == entry.expiresMillis();
    }

    private void remove(List<byte[]> entries) {
        if (!entries.isEmpty()) {
            try (RocksBatch batch = database.batch(0)) {
                entries.forEach(entry -> batch.delete(RocksFamily.EXPIRY, entry));
                batch.write();
            }
        }
    }
}
