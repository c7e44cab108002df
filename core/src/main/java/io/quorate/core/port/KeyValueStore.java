package io.quorate.core.port;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.activity.CacheUsage;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.pacing.Pressure;
import io.quorate.core.redis.RedisEnvironment.Stored;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The storage engine that holds the applied state of a worker's replicas, below their memtables.
 *
 * <p>All methods may block and are called on pool threads. Writes to one partition are serialized; reads, scans and
 * snapshots may run concurrently. Corrupt data is never treated as absent: the method throws {@link CorruptionException}.
 * A failed disk write throws {@link java.io.UncheckedIOException}.
 */
public interface KeyValueStore extends AutoCloseable {
    /** Returns the metadata of every replica, including dropped ones. Staged snapshots are ignored. */
    Map<Integer, ReplicaMeta> replicas();

    /**
     * Atomically writes changes and the replica's metadata. The changes are sorted by space and key, without
     * duplicates. Nothing is written unless {@code meta} has the current generation. Durable only after {@link #sync}.
     *
     * @param cleared the records that are removed first, in each space that {@linkplain Space#isClientData holds data}
     */
    void write(ReplicaMeta meta, KeyRanges cleared, List<StoredChange> changes);

    /** Writes changes without clearing. */
    default void write(ReplicaMeta meta, List<StoredChange> changes) {
        write(meta, KeyRanges.NONE, changes);
    }

    /** Permits the formats of the cluster's feature level. Called around each write and count, on any thread; must not block. */
    default void featureLevel(int level) {}

    /**
     * Reports the free disk space, within which background work has to stay. Called about once a second, on any thread;
     * must not block.
     *
     * @param freeBytes negative if unknown
     * @param reclaims whether to free the space of deleted records without waiting for further writes
     */
    default void diskSpace(long freeBytes, boolean reclaims) {}

    /** Frees the space of deleted records once, from the next {@link #diskSpace} on. Runs on any thread, and must not block. */
    default void compact() {}

    /** Whether that is in progress, on request or because the data has shrunk. Runs on any thread, and must not block. */
    default boolean isCompacting() {
        return false;
    }

    /**
     * Reports the pressure, by which {@link #write}, {@link #sync} and background work are paced. Called about once a
     * second, and as soon as anything waits for them. Runs on any thread, and must not block.
     */
    default void pace(Pressure pressure) {}

    /** How far compactions are behind: 0 while they keep up, and 100 when writes block. Runs on any thread, and must not block. */
    default int compactionBacklog() {
        return 0;
    }

    /** Returns once everything that was written before survives a crash. */
    void sync();

    /** The record under the key in the current generation, expired or not. */
    Optional<Record> read(int partition, Space space, Bytes key);

    /** Like {@link #read}, but returns empty if that would need the disk. */
    default Optional<Stored> readCached(int partition, Space space, Bytes key) {
        return Optional.of(new Stored(read(partition, space, key)));
    }

    /** Asks to keep the replica's records in memory for some minutes, as a read does. It must not block. */
    default void expectReads(int partition) {}

    /** Runs on any thread, and must not block. */
    default CacheUsage cacheUsage() {
        return CacheUsage.NONE;
    }

    /** Returns up to {@code limit} records of {@link Space#PAGES} from {@code from} on; see {@link #recordsFrom}. */
    List<KeyedRecord> pagesFrom(int partition, Bytes from, int limit);

    default boolean hasPages(int partition) {
        return !pagesFrom(partition, Bytes.EMPTY, 1).isEmpty();
    }

    /**
     * Returns the current generation's records of {@link Space#KEYS} from {@code from} on, ascending, including expired
     * ones; empty only if there are none.
     *
     * @param limit the maximum number of records, at least 1; the result is also limited to about a megabyte
     */
    List<KeyedRecord> recordsFrom(int partition, Bytes from, int limit);

    /**
     * Like {@link #recordsFrom}, but only for a prefix, and with a limit on the deleted records that are crossed.
     *
     * @param from begins with the prefix
     */
    default RecordChunk scan(int partition, Bytes prefix, Bytes from, int limit) {
        return RecordChunk.of(prefix, recordsFrom(partition, from, limit));
    }

    /**
     * Returns the current generation's records, in all spaces, that have expired at {@code logTimeMillis}, in expiry
     * order and without scanning the others. The result may be incomplete.
     *
     * @param fromMillis records that expire earlier are ignored
     * @param limit the {@linkplain Expiries#weight weight} at which the result ends, at least 1
     */
    Expiries expired(int partition, long fromMillis, long logTimeMillis, int limit);

    /**
     * Returns a 64-bit digest of all spaces, keys and records of the current generation on disk. Equal content has the
     * same digest in every store implementation.
     */
    long digest(int partition);

    /**
     * Returns the counts that the partition would have after a {@link #write} of these changes, without scanning it.
     * Empty if the store keeps no counts, is still counting, or has found corrupt data.
     *
     * @param changes of {@link Space#KEYS}, without duplicates
     */
    default Optional<List<KeyCounts>> counts(int partition, KeyRanges cleared, Stream<StoredChange> changes) {
        return Optional.empty();
    }

    /** Whether a part of the counts is being summed in the background. Returns at once. */
    default boolean isCounting(int partition) {
        return false;
    }

    /** Opens a point-in-time view of the partition. The caller closes it. */
    SnapshotSource openSnapshot(int partition);

    /** Pins the partition's current state for random access. The caller closes the view. */
    StoreView openView(int partition);

    /** Returns the approximate size of the current generation. */
    default long sizeBytes(int partition) {
        try (SnapshotSource source = openSnapshot(partition)) {
            return source.estimatedBytes();
        }
    }

    /** Stages a snapshot separately from the current state, until it is installed or abandoned. */
    SnapshotSink stageSnapshot(int partition);

    /**
     * Runs one step of maintenance; returns whether more remains. Reads may run concurrently, but no writes,
     * snapshots or views.
     */
    default boolean maintain() {
        return false;
    }

    @Override
    void close();
}
