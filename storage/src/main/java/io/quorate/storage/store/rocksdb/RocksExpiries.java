package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.key.LongKeys;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.Expiries.Due;
import io.quorate.storage.store.ReplicaState;
import io.quorate.storage.store.SpaceKey;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.ExpiryKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a replica's expired records in the expiry index.
 *
 * <p>Overwriting or deleting a record leaves a stale index entry, which is removed when it falls due or the disk
 * is nearly full. Callers must hold a database permit and the partition lock, so that no batch rewrites a record between
 * the check and the removal of its entry.
 *
 * <p>The index is a queue, so its head is a run of tombstones until RocksDB compacts them. A search therefore starts where
 * the previous one found the first entry.
 */
final class RocksExpiries {
    private static final Logger LOG = LoggerFactory.getLogger(RocksExpiries.class);

    /** Limits the work of a search that encounters many stale entries. */
    static final int MAX_REMOVED = 10_000;

    /** Limits its memory if their keys are long. */
    private static final int MAX_REMOVED_BYTES = 32 << 20;

    private static final int MAX_LIVE = 1_024;
    private static final int MIN_PURGED = 100;

    /** Limits how long {@link #purge} holds the partition lock. */
    private static final int MAX_CHECKED = 128;

    /**
     * No index entry of the replica in this state expires before this time, or sorts before this key.
     *
     * @param key matters when many records expire in the same millisecond
     */
    private record Head(ReplicaState state, long millis, Bytes key) {
        static Head at(ReplicaState state, long millis) {
            return new Head(
                    state,
                    millis,
                    Bytes.wrap(ExpiryKeys.first(state.meta().partition(), state.keyGeneration(), millis)));
        }
    }

    private final RocksDatabase database;
    private final Map<Integer, Head> heads = new ConcurrentHashMap<>();

    RocksExpiries(RocksDatabase database) {
        this.database = database;
    }

    /** Implements {@link io.quorate.core.port.KeyValueStore#expired}. */
    Expiries find(ReplicaState state, long fromMillis, long logTimeMillis, int limit) {
        return find(state, fromMillis, logTimeMillis, limit, MAX_REMOVED);
    }

    /** Removes stale entries faster than batches create them. Runs after each batch, because only leaders search. */
    void written(@Nullable ReplicaState before, ReplicaState state, int changes, long earliestExpiry) {
        Head head = head(before == null || before.keyGeneration() != state.keyGeneration() ? state : before);
        heads.put(
                state.meta().partition(),
                earliestExpiry <= head.millis()
                        ? Head.at(state, earliestExpiry)
                        : new Head(state, head.millis(), head.key()));
        try {
            find(state, Long.MIN_VALUE, state.meta().logTimeMillis(), MAX_LIVE, 2 * changes + MIN_PURGED);
        } catch (CorruptionException found) {
            LOG.debug("Skipping the expiry index cleanup of corrupted partition {}", found.partition());
        }
    }

    /**
     * Removes the stale entries among the next few, whether or not they are due.
     *
     * @param from empty, or the result of the previous call
     * @return where to continue, or null at the end
     */
    byte @Nullable [] purge(ReplicaState state, byte[] from) {
        int partition = state.meta().partition();
        int keyGeneration = state.keyGeneration();
        byte[] begin = DataKeys.begin(partition, keyGeneration);
        // A snapshot may have replaced the key generation since the previous call.
        byte[] first = Arrays.mismatch(begin, from) == begin.length ? from : begin;
        List<byte[]> stale = new ArrayList<>();
        try (RocksCursor cursor =
                database.cursor(RocksFamily.EXPIRY, first, DataKeys.end(partition, keyGeneration), null)) {
            for (int checked = 0; checked < MAX_CHECKED && cursor.valid(); cursor.next()) {
                Due entry = ExpiryKeys.due(cursor.key());
                checked += LongKeys.weight(entry.key());
                if (live(partition, keyGeneration, entry).isEmpty()) {
                    stale.add(cursor.key());
                }
            }
            remove(stale);
            return cursor.valid() ? cursor.key() : null;
        } catch (CorruptionException reportedByReads) {
            return null;
        }
    }

    /** A state that no batch has produced, such as an installed snapshot, has an unknown head. */
    private Head head(ReplicaState state) {
        Head head = heads.get(state.meta().partition());
        return head != null && head.state().equals(state) ? head : Head.at(state, Long.MIN_VALUE);
    }

    private Expiries find(ReplicaState state, long fromMillis, long logTimeMillis, int limit, int maxRemoved) {
        Head head = head(state);
        boolean skipsHead = fromMillis > head.millis();
        if (head.millis() > logTimeMillis) {
            return new Expiries(List.of(), head.millis());
        }
        int partition = state.meta().partition();
        int keyGeneration = state.keyGeneration();
        byte[] begin = (skipsHead ? Head.at(state, fromMillis) : head).key().toArray();
        byte[] end = DataKeys.end(partition, keyGeneration);
        List<Due> due = new ArrayList<>();
        List<byte[]> stale = new ArrayList<>();
        long nextMillis = Record.NEVER;
        int weight = 0;
        long staleBytes = 0;
        Head first = null;
        try (RocksCursor cursor = database.cursor(RocksFamily.EXPIRY, begin, end, null)) {
            for (; cursor.valid(); cursor.next()) {
                Due entry = ExpiryKeys.due(cursor.key());
                // Stale entries are removed, so the head moves on until it is at a live one.
                if (due.isEmpty()) {
                    first = new Head(state, entry.expiresMillis(), Bytes.wrap(cursor.key()));
                }
                if (entry.expiresMillis() > logTimeMillis
                        || weight >= limit
                        || stale.size() == maxRemoved
                        || staleBytes >= MAX_REMOVED_BYTES) {
                    nextMillis = entry.expiresMillis();
                    break;
                }
                Optional<Due> live = live(partition, keyGeneration, entry);
                if (live.isPresent()) {
                    due.add(live.get());
                    weight += LongKeys.weight(entry.key());
                } else {
                    stale.add(cursor.key());
                    staleBytes += entry.key().length();
                }
            }
        }
        remove(stale);
        if (!skipsHead) {
            boolean isEmpty = due.isEmpty() && nextMillis == Record.NEVER;
            heads.put(partition, first == null || isEmpty ? Head.at(state, Record.NEVER) : first);
        }
        return new Expiries(due, nextMillis);
    }

    /** Returns the entry's record if it exists and still has this expiry time. */
    private Optional<Due> live(int partition, int keyGeneration, Due entry) {
        byte[] dataKey = DataKeys.of(partition, DataKeys.generation(entry.space(), keyGeneration), entry.key());
        byte[] encoded = database.cached(partition, keyGeneration)
                .metadata(entry.space(), entry.key(), () -> database.value(RocksFamily.of(entry.space()), dataKey));
        SpaceKey at = new SpaceKey(entry.space(), entry.key());
        return Optional.ofNullable(encoded)
                .map(bytes -> Due.of(entry.space(), entry.key(), database.decoded(partition, at, bytes)))
                .filter(found -> found.expiresMillis() == entry.expiresMillis());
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
