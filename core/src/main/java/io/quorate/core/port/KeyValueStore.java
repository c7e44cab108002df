package io.quorate.core.port;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The committed state of a worker's replicas, behind their memory tables.
 *
 * <p>All methods may block and are called on pool threads. Writes of one partition come one at a time; reads, scans and
 * snapshots may run at the same time. Data that does not read back is never taken for absent: the method throws
 * {@link DamagedException}. If the disk cannot be written to, it throws {@link java.io.UncheckedIOException}.
 */
public interface KeyValueStore extends AutoCloseable {
    /** Every replica of which something is stored, including deleted ones. Unfinished staged snapshots do not count. */
    Map<Integer, ReplicaMeta> replicas();

    /**
     * Writes changes together with the replica's meta record, all or nothing. The changes are sorted by space and key,
     * and have each key once. If the current generation is not {@code meta}'s, nothing is written. Durable only after
     * {@link #sync}.
     *
     * @param clears whether all existing records of {@link Space#KEYS} are removed first
     */
    void write(ReplicaMeta meta, boolean clears, List<StoredChange> changes);

    /** Writes changes and keeps all other records. */
    default void write(ReplicaMeta meta, List<StoredChange> changes) {
        write(meta, false, changes);
    }

    /** Returns once everything that was written before survives a crash. */
    void sync();

    /** The record under the key in the current generation, expired or not. */
    Optional<Record> read(int partition, Space space, Bytes key);

    /**
     * The records of {@link Space#KEYS} in the current generation with keys not less than {@code from}, ascending,
     * including expired ones; empty only if there are none.
     *
     * @param limit the most records, at least 1; there are fewer if they would be larger than about a megabyte together
     */
    List<KeyedRecord> recordsFrom(int partition, Bytes from, int limit);

    /**
     * The records of the current generation, in all spaces, that have expired at {@code logTimeMillis}, in the order in
     * which they did. The store finds them without looking at those that have not. There may be more than it finds.
     *
     * @param limit the most records to find, at least 1
     */
    Expiries expired(int partition, long logTimeMillis, int limit);

    /**
     * A 64-bit digest of the current generation as it stands on disk. It covers every space and key in ascending order
     * with its record, and is equal for equal content, whatever the store.
     */
    long digest(int partition);

    /** The partition's state at this moment, unaffected by later writes. The caller closes it. */
    SnapshotSource openSnapshot(int partition);

    /** About how much room the current generation takes. */
    default long sizeBytes(int partition) {
        try (SnapshotSource source = openSnapshot(partition)) {
            return source.estimatedBytes();
        }
    }

    /** Receives a snapshot, which stays apart from the current state until it is installed or abandoned. */
    SnapshotSink stageSnapshot(int partition);

    /**
     * Does some of the store's own upkeep, if there is any. Reads may go on meanwhile, but nothing is written and no
     * snapshot is open.
     *
     * @return whether more is left
     */
    default boolean maintain() {
        return false;
    }

    @Override
    void close();
}
