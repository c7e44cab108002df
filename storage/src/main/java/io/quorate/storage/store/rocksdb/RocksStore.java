package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.activity.CacheUsage;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.pacing.Pressure;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.port.RecordChunk;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.port.SnapshotSink;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.port.StoreView;
import io.quorate.core.port.StoredChange;
import io.quorate.core.redis.RedisEnvironment.Stored;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.platform.threads.BackgroundThreads;
import io.quorate.storage.store.CorruptStoreException;
import io.quorate.storage.store.StoreOpenException;
import io.quorate.storage.store.cache.Prewarmer;
import io.quorate.storage.store.cache.RecordCache;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The RocksDB store, which holds all replicas of a worker in one database.
 *
 * <p>RocksDB's write-ahead log is disabled, because the shared log makes writes durable. Each batch includes the
 * replica's meta record and all column families are flushed atomically, so after a crash the records match the applied
 * position in the meta, and the log is replayed from there.
 *
 * <p>Keys are prefixed with their partition and a key generation ({@link DataKeys}). An incoming snapshot is staged
 * under a fresh key generation, and one write of the meta record switches to it.
 *
 * <p>RocksDB cannot compact a corrupt file, and corruption makes nearby keys of any replica unreadable. All replicas
 * then migrate to a second database: a corrupted one when it receives its leader's snapshot, the others one at a time. If
 * a replica is in both databases, the higher generation wins, and the second database wins a tie. When the migration is
 * complete, the second database replaces the first.
 *
 * <p>One thread writes and migrates; reads may come from any thread.
 */
public final class RocksStore implements KeyValueStore {
    /**
     * Part of the error message when RocksDB rejects writes because a compaction found corruption. The store accepts
     * writes again after it is reopened.
     */
    public static final String FILES_ARE_CORRUPTED = RocksFailure.FILES_ARE_CORRUPTED;

    private static final Logger LOG = LoggerFactory.getLogger(RocksStore.class);
    private static final int CHUNK_BYTES = 512 << 10;
    private static final long RESERVE_BYTES = 256L << 20;

    private final Path directory;
    private final Path nextDirectory;
    private final Path replaced;
    private final RocksMemory memory;
    private final ReadWriteLock swapLock = new ReentrantReadWriteLock();
    private final Set<Integer> unreadable = new HashSet<>();
    private final List<Thread> cacheThreads = new CopyOnWriteArrayList<>();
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
        DurableFiles.deleteTree(replaced);
        this.first = openFirst();
        if (Files.exists(nextDirectory)) {
            startMigration();
        }
    }

    private DatabaseStore openFirst() throws IOException, StoreOpenException {
        boolean knownCorrupt = Files.exists(nextDirectory);
        try {
            return DatabaseStore.open(directory, memory, knownCorrupt);
        } catch (CorruptStoreException e) {
            if (knownCorrupt) {
                throw e;
            }
        }
        DatabaseStore opened = DatabaseStore.open(directory, memory, true);
        Directories.create(nextDirectory);
        return opened;
    }

    /** Like {@link DatabaseStore#open}, and resumes an interrupted migration. */
    public static RocksStore open(Path directory, RocksMemory memory) throws StoreOpenException {
        try {
            return new RocksStore(directory, memory);
        } catch (IOException e) {
            throw StoreOpenException.unusable(directory, e);
        } catch (UncheckedIOException e) {
            throw new StoreOpenException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Starts to size the record cache, and to fill it from the replicas that are read. Call it at most once.
     *
     * @param spareBytes see {@link RecordCache#borrow}
     */
    public void startCaching(LongSupplier spareBytes) {
        // It must not yield to the work that needs the memory.
        cacheThreads.add(Thread.ofPlatform()
                .daemon()
                .name("cache-size")
                .start(() -> memory.records().borrow(spareBytes)));
        if (second == null) {
            Prewarmer scans = new Prewarmer(memory.records(), first::prewarm);
            first.onFirstRead = scans::add;
            cacheThreads.add(BackgroundThreads.named("prewarm").newThread(scans));
            cacheThreads.getLast().start();
        }
    }

    /** The open databases: one, or two during a migration. */
    Stream<DatabaseStore> stores() {
        DatabaseStore next = second;
        return next == null ? Stream.of(first) : Stream.of(first, next);
    }

    /** Returns the database that holds a replica. During a migration, new replicas go to the second. */
    private DatabaseStore of(int partition) {
        DatabaseStore next = second;
        if (next == null) {
            return first;
        }
        return next.generation(partition) >= first.generation(partition) ? next : first;
    }

    /** Returns the database for incoming snapshots, and starts a migration if the first one is corrupt. */
    DatabaseStore target() {
        if (second == null && first.database.isCorrupted()) {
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
        LOG.warn("Found corrupt files in {}; migrating its replicas to {}", directory, nextDirectory);
        second = DatabaseStore.open(nextDirectory, memory, false);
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

    /** Copies one replica; returns false if there is not enough disk space. */
    private boolean migrate(ReplicaMeta meta, DatabaseStore next) {
        if (!meta.present()) {
            next.write(meta, KeyRanges.NONE, List.of());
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
        } catch (CorruptionException e) {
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
            Directories.sync(directory.resolveSibling("."));
            first = DatabaseStore.open(directory, memory, false);
            second = null;
            unreadable.clear();
            DurableFiles.deleteTree(replaced);
        } catch (IOException | StoreOpenException e) {
            throw new UncheckedIOException(new IOException("Cannot replace the store in " + directory + ": " + e, e));
        } finally {
            swapLock.writeLock().unlock();
        }
        LOG.info("Migration complete: the store in {} no longer has corrupt files", directory);
    }

    /** Repeats the read if the replica migrated meanwhile, because its old keys may have been deleted. */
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
    public void write(ReplicaMeta meta, KeyRanges cleared, List<StoredChange> changes) {
        of(meta.partition()).write(meta, cleared, changes);
    }

    @Override
    public void featureLevel(int level) {
        if (level >= FeatureLevel.V0_7) {
            stores().forEach(store -> store.counts.enableCompactSizes());
        }
    }

    @Override
    public void diskSpace(long freeBytes, boolean reclaims) {
        stores().forEach(store -> store.reclaimer.diskSpace(freeBytes, reclaims));
    }

    @Override
    public void compact() {
        stores().forEach(store -> store.reclaimer.compact());
    }

    @Override
    public boolean isCompacting() {
        return stores().anyMatch(store -> store.reclaimer.isCompacting());
    }

    @Override
    public int compactionBacklog() {
        return stores().mapToInt(store -> store.database.compactionBacklog())
                .max()
                .orElse(0);
    }

    @Override
    public void pace(Pressure pressure) {
        stores().forEach(store -> store.database.pacer.pace(pressure));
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
    public Optional<Stored> readCached(int partition, Space space, Bytes key) {
        return readFrom(partition, store -> store.readCached(partition, space, key));
    }

    @Override
    public void expectReads(int partition) {
        of(partition).expectReads(partition);
    }

    @Override
    public CacheUsage cacheUsage() {
        return memory.records().usage();
    }

    @Override
    public List<KeyedRecord> pagesFrom(int partition, Bytes from, int limit) {
        return readFrom(partition, store -> store.recordsFrom(partition, Space.PAGES, from, limit));
    }

    @Override
    public List<KeyedRecord> recordsFrom(int partition, Bytes from, int limit) {
        return readFrom(partition, store -> store.recordsFrom(partition, Space.KEYS, from, limit));
    }

    @Override
    public RecordChunk scan(int partition, Bytes prefix, Bytes from, int limit) {
        return readFrom(partition, store -> store.scan(partition, prefix, from, limit));
    }

    @Override
    public Expiries expired(int partition, long fromMillis, long logTimeMillis, int limit) {
        return readFrom(partition, store -> store.expired(partition, fromMillis, logTimeMillis, limit));
    }

    @Override
    public boolean isCounting(int partition) {
        return stores().anyMatch(store -> store.counts.isCounting(partition));
    }

    @Override
    public Optional<List<KeyCounts>> counts(int partition, KeyRanges cleared, Stream<StoredChange> changes) {
        swapLock.readLock().lock();
        try {
            // The changes can be read only once, so a migration meanwhile leaves the counts unknown.
            DatabaseStore store = of(partition);
            return store.counts(partition, cleared, changes).filter(_ -> of(partition) == store);
        } finally {
            swapLock.readLock().unlock();
        }
    }

    @Override
    public long digest(int partition) {
        return readFrom(partition, store -> store.digest(partition));
    }

    @Override
    public SnapshotSource openSnapshot(int partition) {
        return readFrom(partition, store -> store.openSnapshot(partition));
    }

    /** Called on the thread that migrates, so the replica stays in its database meanwhile. */
    @Override
    public StoreView openView(int partition) {
        return of(partition).openView(partition);
    }

    @Override
    public SnapshotSink stageSnapshot(int partition) {
        return target().stageSnapshot(partition);
    }

    /** Records any detected corruption for the next startup, by creating the second database's directory. */
    @Override
    public void close() {
        cacheThreads.forEach(Thread::interrupt);
        swapLock.writeLock().lock();
        try {
            if (first.database.isCorrupted()) {
                Directories.create(nextDirectory);
            }
        } catch (IOException e) {
            LOG.warn(
                    "Cannot create {}; the corruption will have to be detected again after the restart",
                    nextDirectory,
                    e);
        } finally {
            stores().forEach(DatabaseStore::close);
            swapLock.writeLock().unlock();
        }
    }
}
