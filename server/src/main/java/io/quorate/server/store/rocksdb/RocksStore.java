package io.quorate.server.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.port.DamagedException;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.port.SnapshotSink;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.port.StoredChange;
import io.quorate.server.files.Directories;
import io.quorate.server.store.DurableFiles;
import io.quorate.server.store.StoreDamagedException;
import io.quorate.server.store.StoreOpenException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store in RocksDB that gets rid of damaged files.
 *
 * <p>RocksDB cannot rewrite a damaged file, nor any that belongs together with it, and nothing near the damage can be
 * read, whichever replica it belongs to. So, when there is some, replicas move into a second database: one whose
 * leader's state takes the place of a damaged one at once, the others one after the other. Of a replica that is in
 * both, that of the greater generation counts, else that in the second. When the first has none left it is deleted, and
 * the second takes its place.
 */
public final class RocksStore implements KeyValueStore {
    /**
     * In the message of a write that fails because RocksDB met damage in a compaction: it takes none any more. The store
     * that is opened next does.
     */
    public static final String FILES_ARE_DAMAGED = RocksFailure.FILES_ARE_DAMAGED;

    private static final Logger LOG = LoggerFactory.getLogger(RocksStore.class);
    private static final int CHUNK_BYTES = 512 << 10;
    private static final long RESERVE_BYTES = 256L << 20;

    private final Path directory;
    private final Path nextDirectory;
    private final Path replaced;
    private final RocksMemory memory;
    private final ReadWriteLock swapLock = new ReentrantReadWriteLock();
    private final Set<Integer> unreadable = new HashSet<>();
    private volatile DatabaseStore first;
    private volatile @Nullable DatabaseStore second;

    private RocksStore(Path directory, RocksMemory memory) throws IOException, StoreOpenException {
        this.directory = directory;
        this.nextDirectory = directory.resolveSibling(directory.getFileName() + "-next");
        this.replaced = directory.resolveSibling(directory.getFileName() + "-replaced");
        this.memory = memory;
        if (Files.exists(nextDirectory) && !Files.exists(directory)) {
            DurableFiles.move(nextDirectory, directory);
        }
        DurableFiles.deleteDirectory(replaced);
        this.first = openFirst();
        if (Files.exists(nextDirectory)) {
            startMigration();
        }
    }

    private DatabaseStore openFirst() throws IOException, StoreOpenException {
        boolean known = Files.exists(nextDirectory);
        try {
            return DatabaseStore.open(directory, memory, known);
        } catch (StoreDamagedException e) {
            if (known) {
                throw e;
            }
        }
        DatabaseStore opened = DatabaseStore.open(directory, memory, true);
        Directories.create(nextDirectory);
        return opened;
    }

    /** As {@link DatabaseStore#open}; goes on with what a crash interrupted. */
    public static RocksStore open(Path directory, RocksMemory memory) throws StoreOpenException {
        try {
            return new RocksStore(directory, memory);
        } catch (IOException e) {
            throw new StoreOpenException("the folder " + directory + " cannot be used: " + e, e);
        }
    }

    /** The databases in use: one, or two while replicas move. */
    Stream<DatabaseStore> stores() {
        DatabaseStore next = second;
        return next == null ? Stream.of(first) : Stream.of(first, next);
    }

    /** The database that holds a replica; a new replica begins in the second. */
    private DatabaseStore of(int partition) {
        DatabaseStore next = second;
        if (next == null) {
            return first;
        }
        return next.generation(partition) >= first.generation(partition) ? next : first;
    }

    /** The database for a state that replaces another: it must not be beside damaged files. */
    private DatabaseStore target() {
        if (second == null && first.isDamaged()) {
            try {
                startMigration();
            } catch (StoreOpenException e) {
                throw new UncheckedIOException(new IOException(e));
            }
        }
        DatabaseStore next = second;
        return next == null ? first : next;
    }

    private void startMigration() throws StoreOpenException {
        LOG.warn("Files in {} are damaged: its replicas move to {}", directory, nextDirectory);
        second = DatabaseStore.open(nextDirectory, memory);
        first.startMigration();
    }

    @Override
    public boolean maintain() {
        DatabaseStore next = target();
        if (next == first) {
            return false;
        }
        List<ReplicaMeta> left = first.replicas().values().stream()
                .filter(meta -> of(meta.partition()) == first)
                .toList();
        Optional<ReplicaMeta> movable = left.stream()
                .filter(meta -> !unreadable.contains(meta.partition()))
                .findFirst();
        if (left.isEmpty()) {
            finishMigration(next);
        }
        return movable.isPresent() && migrate(movable.get(), next);
    }

    /** Answers false when there is no room for it. */
    private boolean migrate(ReplicaMeta meta, DatabaseStore next) {
        if (!meta.present()) {
            next.write(meta, List.of());
            return true;
        }
        SnapshotSink sink = next.stageSnapshot(meta.partition());
        try (SnapshotSource source = first.openSnapshot(meta.partition())) {
            if (directory.toFile().getUsableSpace() < 2 * source.estimatedBytes() + RESERVE_BYTES) {
                return false;
            }
            for (Optional<Bytes> chunk = source.next(CHUNK_BYTES);
                    chunk.isPresent();
                    chunk = source.next(CHUNK_BYTES)) {
                sink.add(chunk.get());
            }
            sink.install(meta);
        } catch (DamagedException e) {
            unreadable.add(meta.partition());
            throw e;
        } finally {
            sink.abandon();
        }
        first.deleteKeys(meta.partition());
        return true;
    }

    private void finishMigration(DatabaseStore next) {
        swapLock.writeLock().lock();
        try {
            next.sync();
            next.close();
            first.close();
            DurableFiles.move(directory, replaced);
            DurableFiles.move(nextDirectory, directory);
            DurableFiles.syncDirectory(directory.resolveSibling("."));
            first = DatabaseStore.open(directory, memory);
            second = null;
            unreadable.clear();
            DurableFiles.deleteDirectory(replaced);
        } catch (IOException | StoreOpenException e) {
            throw new UncheckedIOException(
                    new IOException("the store in " + directory + " cannot be replaced: " + e, e));
        } finally {
            swapLock.writeLock().unlock();
        }
        LOG.info("The store in {} is free of damaged files", directory);
    }

    /** Reads where the replica is, again if it moved meanwhile: what was read may then have been deleted already. */
    private <T> T readFrom(int partition, Function<DatabaseStore, T> reading) {
        swapLock.readLock().lock();
        try {
            DatabaseStore before = of(partition);
            T result = reading.apply(before);
            DatabaseStore after = of(partition);
            return after == before ? result : reading.apply(after);
        } finally {
            swapLock.readLock().unlock();
        }
    }

    @Override
    public Map<Integer, ReplicaMeta> replicas() {
        Map<Integer, ReplicaMeta> replicas = new TreeMap<>(first.replicas());
        DatabaseStore next = second;
        if (next != null) {
            next.replicas().forEach((partition, meta) -> {
                if (of(partition) == next) {
                    replicas.put(partition, meta);
                }
            });
        }
        return replicas;
    }

    @Override
    public void write(ReplicaMeta meta, boolean clears, List<StoredChange> changes) {
        of(meta.partition()).write(meta, clears, changes);
    }

    @Override
    public void sync() {
        stores().forEach(DatabaseStore::sync);
    }

    @Override
    public Optional<Record> read(int partition, Space space, Bytes key) {
        return readFrom(partition, store -> store.read(partition, space, key));
    }

    @Override
    public List<KeyedRecord> recordsFrom(int partition, Bytes from, int limit) {
        return readFrom(partition, store -> store.recordsFrom(partition, from, limit));
    }

    @Override
    public Expiries expired(int partition, long logTimeMillis, int limit) {
        return readFrom(partition, store -> store.expired(partition, logTimeMillis, limit));
    }

    @Override
    public long digest(int partition) {
        return readFrom(partition, store -> store.digest(partition));
    }

    @Override
    public SnapshotSource openSnapshot(int partition) {
        return readFrom(partition, store -> store.openSnapshot(partition));
    }

    @Override
    public SnapshotSink stageSnapshot(int partition) {
        return target().stageSnapshot(partition);
    }

    /** What was found to be damaged is known to the next start. */
    @Override
    public void close() {
        swapLock.writeLock().lock();
        try {
            if (first.isDamaged()) {
                Directories.create(nextDirectory);
            }
        } catch (IOException e) {
            LOG.warn("{} cannot be made, so that the next start finds the damage anew", nextDirectory, e);
        } finally {
            stores().forEach(DatabaseStore::close);
            swapLock.writeLock().unlock();
        }
    }
}
