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
import io.quorate.server.files.Folders;
import io.quorate.server.store.DurableFiles;
import io.quorate.server.store.StoreDamagedException;
import io.quorate.server.store.StoreRefusedException;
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
    private static final int PIECE_BYTES = 512 << 10;
    private static final long SPARE_BYTES = 256L << 20;

    private final Path folder;
    private final Path folderOfNext;
    private final Path replaced;
    private final RocksMemory memory;
    private final ReadWriteLock use = new ReentrantReadWriteLock();
    private final Set<Integer> unreadable = new HashSet<>();
    private volatile DatabaseStore first;
    private volatile @Nullable DatabaseStore second;

    private RocksStore(Path folder, RocksMemory memory) throws IOException, StoreRefusedException {
        this.folder = folder;
        this.folderOfNext = folder.resolveSibling(folder.getFileName() + "-next");
        this.replaced = folder.resolveSibling(folder.getFileName() + "-replaced");
        this.memory = memory;
        if (Files.exists(folderOfNext) && !Files.exists(folder)) {
            DurableFiles.move(folderOfNext, folder);
        }
        DurableFiles.deleteFolder(replaced);
        this.first = openFirst();
        if (Files.exists(folderOfNext)) {
            begin();
        }
    }

    private DatabaseStore openFirst() throws IOException, StoreRefusedException {
        boolean known = Files.exists(folderOfNext);
        try {
            return DatabaseStore.open(folder, memory, known);
        } catch (StoreDamagedException e) {
            if (known) {
                throw e;
            }
        }
        DatabaseStore opened = DatabaseStore.open(folder, memory, true);
        Folders.create(folderOfNext);
        return opened;
    }

    /** As {@link DatabaseStore#open}; goes on with what a crash interrupted. */
    public static RocksStore open(Path folder, RocksMemory memory) throws StoreRefusedException {
        try {
            return new RocksStore(folder, memory);
        } catch (IOException e) {
            throw new StoreRefusedException("the folder " + folder + " cannot be used: " + e, e);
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
                begin();
            } catch (StoreRefusedException e) {
                throw new UncheckedIOException(new IOException(e));
            }
        }
        DatabaseStore next = second;
        return next == null ? first : next;
    }

    private void begin() throws StoreRefusedException {
        LOG.warn("Files in {} are damaged: its replicas move to {}", folder, folderOfNext);
        second = DatabaseStore.open(folderOfNext, memory);
        first.beginMoving();
    }

    @Override
    public boolean upkeep() {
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
            finish(next);
        }
        return movable.isPresent() && moved(movable.get(), next);
    }

    /** Answers false when there is no room for it. */
    private boolean moved(ReplicaMeta meta, DatabaseStore next) {
        if (!meta.present()) {
            next.write(meta, List.of());
            return true;
        }
        SnapshotSink sink = next.stageSnapshot(meta.partition());
        try (SnapshotSource source = first.openSnapshot(meta.partition())) {
            if (folder.toFile().getUsableSpace() < 2 * source.estimatedBytes() + SPARE_BYTES) {
                return false;
            }
            for (Optional<Bytes> piece = source.next(PIECE_BYTES);
                    piece.isPresent();
                    piece = source.next(PIECE_BYTES)) {
                sink.add(piece.get());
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

    private void finish(DatabaseStore next) {
        use.writeLock().lock();
        try {
            next.sync();
            next.close();
            first.close();
            DurableFiles.move(folder, replaced);
            DurableFiles.move(folderOfNext, folder);
            DurableFiles.syncFolder(folder.resolveSibling("."));
            first = DatabaseStore.open(folder, memory);
            second = null;
            unreadable.clear();
            DurableFiles.deleteFolder(replaced);
        } catch (IOException | StoreRefusedException e) {
            throw new UncheckedIOException(new IOException("the store in " + folder + " cannot be replaced: " + e, e));
        } finally {
            use.writeLock().unlock();
        }
        LOG.info("The store in {} is free of damaged files", folder);
    }

    /** Reads where the replica is, again if it moved meanwhile: what was read may then have been deleted already. */
    private <T> T using(int partition, Function<DatabaseStore, T> reading) {
        use.readLock().lock();
        try {
            DatabaseStore before = of(partition);
            T result = reading.apply(before);
            DatabaseStore after = of(partition);
            return after == before ? result : reading.apply(after);
        } finally {
            use.readLock().unlock();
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
        return using(partition, store -> store.read(partition, space, key));
    }

    @Override
    public List<KeyedRecord> recordsFrom(int partition, Bytes from, int limit) {
        return using(partition, store -> store.recordsFrom(partition, from, limit));
    }

    @Override
    public Expiries expired(int partition, long logTimeMillis, int limit) {
        return using(partition, store -> store.expired(partition, logTimeMillis, limit));
    }

    @Override
    public long digest(int partition) {
        return using(partition, store -> store.digest(partition));
    }

    @Override
    public SnapshotSource openSnapshot(int partition) {
        return using(partition, store -> store.openSnapshot(partition));
    }

    @Override
    public SnapshotSink stageSnapshot(int partition) {
        return target().stageSnapshot(partition);
    }

    /** What was found to be damaged is known to the next start. */
    @Override
    public void close() {
        use.writeLock().lock();
        try {
            if (first.isDamaged()) {
                Folders.create(folderOfNext);
            }
        } catch (IOException e) {
            LOG.warn("{} cannot be made, so that the next start finds the damage anew", folderOfNext, e);
        } finally {
            stores().forEach(DatabaseStore::close);
            use.writeLock().unlock();
        }
    }
}
