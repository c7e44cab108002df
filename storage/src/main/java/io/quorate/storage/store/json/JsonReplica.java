package io.quorate.storage.store.json;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.port.StoredChange;
import io.quorate.core.wire.MalformedException;
import io.quorate.core.wire.RecordCodecV1;
import io.quorate.storage.store.CloseGuard;
import io.quorate.storage.store.ContentDigest;
import io.quorate.storage.store.GenerationRule;
import io.quorate.storage.store.SpaceKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One replica of a JSON store. Its key set and metadata ({@link ReplicaMeta}, "meta") are in memory, and its records
 * are in files.
 *
 * <p>Thread-safe. Writes are serialized; readers block only while files are renamed.
 */
final class JsonReplica {
    private static final long MAX_CHUNK_BYTES = 1 << 20;
    private static final long BLOCK_BYTES = 4_096;

    /** The number of files that are written and synced together. */
    static final int CHUNK = 256;

    private final int partition;
    private final JsonLayout layout;
    /** Guards {@link #files}, {@link #journaled}, {@link #expiries} and renames of key files. */
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

    private final KeyFiles files;
    private final JournaledRecords journaled;
    private ExpiryIndex expiries = new ExpiryIndex();
    private volatile @Nullable ReplicaMeta meta;
    private @Nullable ReplicaMeta durable;

    JsonReplica(int partition, JsonLayout layout) {
        this.partition = partition;
        this.layout = layout;
        this.files = new KeyFiles(partition, layout);
        this.journaled = new JournaledRecords(layout.idempotencyJournal(partition));
    }

    /** Loads the replica from disk, and removes leftover files if it was deleted. */
    synchronized void load() throws IOException {
        Path file = layout.replica(partition);
        durable = Files.exists(file) ? JsonInstall.readMeta(file, partition) : null;
        meta = durable;
        files.load();
        journaled.journal.load();
        if (durable == null || !durable.present()) {
            deleteContent();
        }
        files.addExpiries(expiries);
        journaled.all().forEach(expiries::put);
    }

    /** Returns empty if nothing was ever written. */
    Optional<ReplicaMeta> meta() {
        return Optional.ofNullable(meta);
    }

    /** Writes a batch, after deleting the cleared client keys. Returns false for a stale generation. */
    synchronized boolean write(ReplicaMeta next, KeyRanges cleared, List<StoredChange> changes) throws IOException {
        if (!GenerationRule.accepts(meta, next)) {
            return false;
        }
        ReplicaMeta current = meta;
        if (current != null && GenerationRule.replaces(current, next)) {
            delete(next.present() ? ReplicaMeta.dropped(partition, current.generation(), next.term()) : next);
        }
        List<StoredChange> keyChanges = withDeletions(
                cleared,
                changes.stream().filter(change -> change.space() == Space.KEYS).toList());
        for (int from = 0; from < keyChanges.size(); from += CHUNK) {
            writeFiles(keyChanges.subList(from, Math.min(keyChanges.size(), from + CHUNK)));
        }
        writeJournaled(
                cleared,
                changes.stream().filter(change -> change.space() != Space.KEYS).toList());
        meta = next;
        return true;
    }

    private List<StoredChange> withDeletions(KeyRanges cleared, List<StoredChange> changes) {
        if (cleared.isEmpty()) {
            return changes;
        }
        NavigableMap<Bytes, StoredChange> byKey = new TreeMap<>();
        files.keys().stream()
                .filter(cleared::contains)
                .forEach(key -> byKey.put(key, new StoredChange(Space.KEYS, key, Optional.empty())));
        changes.forEach(change -> byKey.put(change.key(), change));
        return List.copyOf(byKey.values());
    }

    /** Writes the meta first, so that a crash never leaves a present replica without its files. */
    private void delete(ReplicaMeta deleted) throws IOException {
        writeMeta(deleted);
        meta = deleted;
        deleteContent();
    }

    private void writeFiles(List<StoredChange> changes) throws IOException {
        files.write(changes);
        try (var _ = acquire(lock.writeLock())) {
            for (StoredChange change : changes) {
                files.rename(change);
                indexExpiry(new SpaceKey(change.space(), change.key()), change.record());
            }
        }
    }

    private void writeJournaled(KeyRanges cleared, List<StoredChange> changes) throws IOException {
        var written = journaled.write(cleared, changes);
        try (var _ = acquire(lock.writeLock())) {
            written.forEach(journaled.journal::apply);
            // A drop or a clear also removes garbage records, which the changes do not name.
            written.forEach((key, record) -> indexExpiry(JournaledRecords.spaceKey(key), record));
        }
    }

    private void indexExpiry(SpaceKey at, Optional<Record> written) {
        written.ifPresentOrElse(record -> expiries.put(at, record), () -> expiries.remove(at));
    }

    /** Makes the meta durable. The key files that it covers, and their directory, must already be synced. */
    synchronized void sync(ReplicaMeta written) throws IOException {
        ReplicaMeta now = durable;
        // An intervening snapshot install or deletion has already written a newer meta.
        boolean superseded = now != null && !GenerationRule.accepts(now, written);
        if (!superseded && !written.equals(now)) {
            writeMeta(written);
        }
    }

    private void writeMeta(ReplicaMeta next) throws IOException {
        JsonInstall.writeMeta(layout, next);
        durable = next;
    }

    /** Installs the snapshot in directory {@code staged}, and adopts {@code newExpiries} as the expiry index. */
    synchronized void install(Path staged, ReplicaMeta next, ExpiryIndex newExpiries) throws IOException {
        GenerationRule.checkInstall(meta, next, partition);
        try (var _ = acquire(lock.writeLock())) {
            durable = JsonInstall.commit(layout, staged, next).finish();
            meta = durable;
            files.load();
            journaled.journal.load();
            expiries = newExpiries;
        }
    }

    private void deleteContent() throws IOException {
        try (var _ = acquire(lock.writeLock())) {
            expiries = new ExpiryIndex();
            journaled.journal.delete();
            files.delete();
        }
    }

    Optional<Record> read(Space space, Bytes key) {
        try (var _ = acquire(lock.readLock())) {
            return switch (space) {
                case KEYS -> files.keys().contains(key) ? Optional.of(readFile(key)) : Optional.empty();
                case SYSTEM, PAGES -> journaled.read(space, key);
            };
        }
    }

    List<KeyedRecord> pagesFrom(Bytes from, int limit) {
        try (var _ = acquire(lock.readLock())) {
            return journaled.pagesFrom(from, limit);
        }
    }

    private Record readFile(Bytes key) {
        try {
            return files.read(key);
        } catch (IOException | MalformedException e) {
            throw new SpaceKey(Space.KEYS, key).corrupted(layout.root(), partition, e);
        }
    }

    List<KeyedRecord> recordsFrom(Bytes from, int limit) {
        try (var _ = acquire(lock.readLock())) {
            return records(files.keys().tailSet(from, true), limit, this::readFile);
        }
    }

    /** Reads the first of the keys, up to the limit and to about a megabyte. */
    static List<KeyedRecord> records(Iterable<Bytes> keys, int limit, Function<Bytes, Record> reading) {
        List<KeyedRecord> records = new ArrayList<>();
        long bytes = 0;
        for (Bytes key : keys) {
            if (records.size() >= limit || bytes >= MAX_CHUNK_BYTES) {
                break;
            }
            Record record = reading.apply(key);
            records.add(new KeyedRecord(key, record));
            bytes += key.length() + record.value().bytes().length();
        }
        return records;
    }

    Expiries expired(long fromMillis, long logTimeMillis, int limit) {
        try (var _ = acquire(lock.readLock())) {
            return expiries.expired(fromMillis, logTimeMillis, limit);
        }
    }

    /** Estimates one block for each key, because a stat of every file would be too slow. */
    synchronized long sizeBytes() {
        return files.keys().size() * BLOCK_BYTES;
    }

    long digest() {
        ContentDigest digest = new ContentDigest();
        try (var _ = acquire(lock.readLock())) {
            for (Bytes key : files.keys()) {
                digest.add(Space.KEYS, key, RecordCodecV1.encode(readFile(key)));
            }
            journaled.all().forEach((at, record) -> digest.add(at.space(), at.key(), RecordCodecV1.encode(record)));
        }
        return digest.value();
    }

    /** Hard-links the current files into the directory, where later writes do not affect them. */
    JsonView view(Path directory, CloseGuard store) throws IOException {
        try (var _ = acquire(lock.readLock())) {
            return new JsonView(partition, files.keys(), journaled, layout.root(), directory, store);
        }
    }

    private static CloseGuard.Permit acquire(Lock lock) {
        lock.lock();
        return lock::unlock;
    }
}
