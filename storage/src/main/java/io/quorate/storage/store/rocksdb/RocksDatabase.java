package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.log.Space;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.wire.MalformedException;
import io.quorate.core.wire.RecordCodecV1;
import io.quorate.platform.files.Closing;
import io.quorate.platform.files.Directories;
import io.quorate.storage.ExternalSort;
import io.quorate.storage.store.CloseGuard;
import io.quorate.storage.store.SpaceKey;
import io.quorate.storage.store.StoreFormat;
import io.quorate.storage.store.StoreOpenException;
import io.quorate.storage.store.StorePacer;
import io.quorate.storage.store.cache.CachedReplica;
import io.quorate.storage.store.cache.RecordCache;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompressionType;
import org.rocksdb.DirectSlice;
import org.rocksdb.EnvOptions;
import org.rocksdb.Holder;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.SstFileWriter;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the native handles of one RocksDB database.
 *
 * <p>Thread-safe. Callers must hold a permit from {@link #enter}, except for {@link #releaseSnapshot} and {@link
 * #close}.
 */
final class RocksDatabase implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RocksDatabase.class);

    /** RocksDB takes a slice of a direct buffer faster than an array, which matters for keys and values up to this size. */
    private static final int STAGED_BYTES = 4 << 10;

    final Path directory;
    final MaintenanceThread maintenance;
    final RocksBlobs blobs;
    final RocksCompactor compactor;
    final RecordCache records;

    /** Needs no permit. */
    final StorePacer pacer;

    private final RocksOptions options;
    private final RocksDB db;
    private final Map<RocksFamily, ColumnFamilyHandle> handles = new EnumMap<>(RocksFamily.class);
    private final Set<Snapshot> snapshots = ConcurrentHashMap.newKeySet();
    private final CloseGuard guard;
    private final Map<Generation, CachedReplica> cached = new ConcurrentHashMap<>();
    private final Object countLock = new Object();
    private volatile int extraFiles;
    private volatile int level0Files;

    private record Generation(int partition, int keyGeneration) {}

    private RocksDatabase(
            Path directory, RocksOptions options, RocksDB db, List<ColumnFamilyHandle> families, RecordCache records) {
        this.records = records;
        this.directory = directory;
        this.options = options;
        this.db = db;
        Iterator<ColumnFamilyHandle> inOrder = families.iterator();
        for (RocksFamily family : RocksFamily.values()) {
            handles.put(family, inOrder.next());
        }
        this.guard = new CloseGuard("the store in " + directory);
        this.pacer = new StorePacer(options::pace);
        this.maintenance = new MaintenanceThread(db, guard, pacer, options::hasCorruptFiles);
        this.blobs = new RocksBlobs(db, handle(RocksFamily.DATA), maintenance);
        this.compactor = new RocksCompactor(this);
        options.corruptionListener.afterCompaction(() -> {
            blobs.compacted();
            guard.unlessClosing(this::countFiles);
        });
    }

    /** @param corrupted whether files are known to be corrupt; disables compactions and paranoid checks */
    static RocksDatabase open(Path directory, RocksMemory memory, boolean corrupted) throws StoreOpenException {
        RocksOptions options = new RocksOptions(memory, corrupted);
        try {
            Directories.create(directory);
            checkFamilies(directory);
            List<ColumnFamilyHandle> families = new ArrayList<>();
            RocksDB db = RocksDB.open(options.database, directory.toString(), options.families, families);
            return new RocksDatabase(directory, options, db, families, memory.records());
        } catch (RocksDBException e) {
            options.close();
            throw RocksFailure.openFailure(directory, e);
        } catch (IOException e) {
            options.close();
            throw StoreOpenException.unusable(directory, e);
        } catch (StoreOpenException e) {
            options.close();
            throw e;
        }
    }

    /** Reports an unknown column family as a newer format, before RocksDB fails with a less helpful error. */
    private static void checkFamilies(Path directory) throws RocksDBException, StoreOpenException {
        if (!Files.exists(directory.resolve("CURRENT"))) {
            return;
        }
        try (Options plain = new Options()) {
            for (byte[] name : RocksDB.listColumnFamilies(plain, directory.toString())) {
                if (!RocksFamily.isKnown(name)) {
                    throw StoreFormat.newer(
                            directory, "the unknown column family " + new String(name, StandardCharsets.UTF_8));
                }
            }
        }
    }

    /** Whoever changes a key generation that a replica owns must do so through this. */
    CachedReplica cached(int partition, int keyGeneration) {
        return cached.computeIfAbsent(
                new Generation(partition, keyGeneration),
                _ -> new CachedReplica(records, new RocksRecords(this, partition, keyGeneration, null).keys()));
    }

    /** Acquires a permit; throws {@link IllegalStateException} after {@link #close}. */
    CloseGuard.Permit enter() {
        return guard.enter();
    }

    RocksBatch batch(int expectedBytes) {
        return new RocksBatch(this, expectedBytes);
    }

    void write(WriteBatch batch) {
        try {
            db.write(options.writeWithoutWal, batch);
        } catch (RocksDBException e) {
            throw failed("writing", e);
        }
    }

    /** Writes ascending keys to a table file, and adds that to the database. Zstandard would take three times as long as LZ4. */
    void ingest(RocksFamily family, ExternalSort.Cursor sorted) {
        ByteBuffer keys = ByteBuffer.allocateDirect(STAGED_BYTES);
        ByteBuffer values = ByteBuffer.allocateDirect(STAGED_BYTES);
        try (EnvOptions environment = new EnvOptions();
                Options table = new Options(
                                options.database,
                                options.families
                                        .get(List.of(RocksFamily.values()).indexOf(family))
                                        .getOptions())
                        .setBottommostCompressionType(CompressionType.DISABLE_COMPRESSION_OPTION);
                SstFileWriter writer = new SstFileWriter(environment, table);
                DirectSlice keySlice = new DirectSlice(keys, 0);
                DirectSlice valueSlice = new DirectSlice(values, 0);
                IngestExternalFileOptions moving = new IngestExternalFileOptions().setMoveFiles(true)) {
            Path file = directory.resolve("ingest-" + UUID.randomUUID());
            writer.open(file.toString());
            for (Bytes key = sorted.nextKey(); key != null; key = sorted.nextKey()) {
                Bytes value = sorted.value();
                if (Math.max(key.length(), value.length()) > STAGED_BYTES) {
                    writer.put(key.toArray(), value.toArray());
                } else {
                    key.putTo(keys.clear());
                    value.putTo(values.clear());
                    keySlice.setLength(key.length());
                    valueSlice.setLength(value.length());
                    writer.put(keySlice, valueSlice);
                }
            }
            writer.finish();
            // The writer has evicted the file from the page cache, where the first requests need it.
            Files.copy(file, OutputStream.nullOutputStream());
            db.ingestExternalFile(handle(family), List.of(file.toString()), moving);
        } catch (RocksDBException e) {
            throw failed("loading", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Flushes all column families atomically, including every write made before the call. */
    void flush() {
        try {
            pacer.flushing();
            db.flush(options.flush, List.copyOf(handles.values()));
            countFiles();
            pacer.flushed(
                    aggregatedProperty("rocksdb.estimate-pending-compaction-bytes"),
                    Math.max(0, level0Files - RocksOptions.USUAL_FILES - extraFiles));
        } catch (RocksDBException e) {
            throw failed("flushing", e);
        }
    }

    private void countFiles() {
        try {
            synchronized (countLock) {
                level0Files = Integer.parseInt(db.getProperty(handle(RocksFamily.DATA), "rocksdb.num-files-at-level0"));
            }
        } catch (RocksDBException e) {
            throw failed("counting", e);
        }
    }

    /** Needs no permit. A corrupt database is not compacted, and does not block writes. */
    int compactionBacklog() {
        return options.hasCorruptFiles() ? 0 : RocksOptions.backlogPercent(level0Files - extraFiles);
    }

    byte @Nullable [] value(RocksFamily family, byte[] key) {
        return value(family, key, options.read);
    }

    byte @Nullable [] value(RocksFamily family, byte[] key, ReadOptions read) {
        try {
            return db.get(handle(family), read, key);
        } catch (RocksDBException e) {
            throw readFailure(key, e);
        }
    }

    /**
     * Reads only from the memtables and the block cache, whose checksums have been verified. Returns an empty array if that
     * does not suffice. A {@code get} that is limited to them would report each miss with an exception.
     */
    byte @Nullable [] cachedValue(RocksFamily family, byte[] key) {
        Holder<byte[]> value = new Holder<>();
        return db.keyMayExist(handle(family), options.read, key, value)
                ? Objects.requireNonNullElseGet(value.getValue(), () -> new byte[0])
                : null;
    }

    /** Decodes a record, or reports it as corrupted. Its value is a view of the array, which must not be reused. */
    Record decoded(int partition, SpaceKey at, byte[] encoded) {
        try {
            return RecordCodecV1.view(Bytes.wrap(encoded));
        } catch (MalformedException e) {
            throw at.corrupted(directory, partition, e);
        }
    }

    /** Iterates over {@code [from, end)}, in the given snapshot or else in the current state. */
    RocksCursor cursor(RocksFamily family, byte[] from, byte[] end, @Nullable Snapshot snapshot) {
        return cursor(family, from, end, snapshot, Integer.MAX_VALUE);
    }

    /** Returns a cursor that {@linkplain RocksCursor#stoppedAt stops} after about so many tombstones. */
    RocksCursor cursor(RocksFamily family, byte[] from, byte[] end, @Nullable Snapshot snapshot, int maxTombstones) {
        return new RocksCursor(this, family, from, end, snapshot, maxTombstones, false);
    }

    RocksIterator iterator(RocksFamily family, ReadOptions read) {
        return db.newIterator(handle(family), read);
    }

    /** Iterates over the meta records of one kind. */
    RocksCursor metaCursor(byte kind) {
        return cursor(RocksFamily.META, new byte[] {kind}, new byte[] {(byte) (kind + 1)}, null);
    }

    /** Grows with every write; 0 if nothing was ever written. */
    long lastSequence() {
        return db.getLatestSequenceNumber();
    }

    /** Takes a RocksDB snapshot, which is held until {@link #releaseSnapshot}. */
    Snapshot acquireSnapshot() {
        Snapshot snapshot = db.getSnapshot();
        snapshots.add(snapshot);
        return snapshot;
    }

    /** Releases a snapshot. Idempotent, needs no permit, and may be called after {@link #close}. */
    void releaseSnapshot(Snapshot snapshot) {
        guard.ifOpen(() -> release(snapshot));
    }

    private void release(Snapshot snapshot) {
        if (snapshots.remove(snapshot)) {
            db.releaseSnapshot(snapshot);
            snapshot.close();
        }
    }

    /**
     * Deletes an unreferenced key generation. If a replica owned it, the unreferenced marker must already be flushed.
     * Whole files are deleted immediately unless a snapshot is open or there are blobs; compaction reclaims the rest.
     */
    void removeUnreferenced(int partition, int keyGeneration) {
        Optional.ofNullable(cached.remove(new Generation(partition, keyGeneration)))
                .ifPresent(CachedReplica::discard);
        try (RocksBatch batch = batch(0)) {
            batch.deleteGeneration(partition, keyGeneration);
            batch.unmarkUnreferenced(partition, keyGeneration);
            batch.write();
            byte[] from = DataKeys.begin(partition, keyGeneration);
            byte[] end = DataKeys.end(partition, keyGeneration);
            boolean hasSnapshots = !snapshots.isEmpty();
            for (RocksFamily family : RocksFamily.GENERATIONS) {
                if (family == RocksFamily.DATA) {
                    blobs.reclaim(from, end, hasSnapshots);
                } else if (!hasSnapshots) {
                    db.deleteFilesInRanges(handle(family), List.of(from, end), false);
                }
            }
            int pages = DataKeys.generation(Space.PAGES, keyGeneration);
            blobs.reclaim(DataKeys.begin(partition, pages), DataKeys.end(partition, pages), hasSnapshots);
        } catch (RocksDBException e) {
            throw failed("deleting files", e);
        }
    }

    /** Estimates the size of a key range. Its share of the blob files is taken to be its share of the tables. */
    long sizeBytes(RocksFamily family, byte[] from, byte[] end) {
        try (Slice first = new Slice(from);
                Slice last = new Slice(end)) {
            return db.getApproximateSizes(
                            handle(family),
                            List.of(new Range(first, last)),
                            SizeApproximationFlag.INCLUDE_FILES,
                            SizeApproximationFlag.INCLUDE_BLOB_FILES,
                            SizeApproximationFlag.INCLUDE_MEMTABLES)[0];
        }
    }

    /** Sums a RocksDB property over all column families. */
    long aggregatedProperty(String name) {
        try {
            long sum = 0;
            for (ColumnFamilyHandle family : handles.values()) {
                sum += db.getLongProperty(family, name);
            }
            return sum;
        } catch (RocksDBException e) {
            throw failed("counting", e);
        }
    }

    /** Translates a failed read at a key, and records any corruption. */
    RuntimeException readFailure(byte[] key, RocksDBException cause) {
        if (!RocksFailure.isCorruption(cause.getStatus())) {
            return failed("reading", cause);
        }
        options.corruptionListener.markCorrupt();
        return new CorruptionException(DataKeys.partition(key), String.valueOf(cause.getMessage()), cause);
    }

    /** Whether a read or a compaction has found corrupt files. */
    boolean isCorrupted() {
        return options.corruptionListener.foundCorruption();
    }

    /** Lets this many more flushed files of data accumulate before a compaction. Best effort. */
    synchronized void deferCompaction(int files) {
        try {
            if (files != extraFiles) {
                db.setOptions(handle(RocksFamily.DATA), RocksOptions.level0(files));
                extraFiles = files;
            }
        } catch (RocksDBException e) {
            LOG.warn("Cannot change when {} is compacted; the next checkpoint retries: {}", directory, e.getMessage());
        }
    }

    /** Limits the input of later compactions, approximately: RocksDB always takes whole files. */
    void limitCompactions(long limitBytes) throws RocksDBException {
        for (RocksFamily family : RocksFamily.GENERATIONS) {
            db.setOptions(handle(family), RocksOptions.compactionLimit(limitBytes));
        }
    }

    /** RocksDB would retry a compaction of corrupt files indefinitely. */
    void stopCompacting() {
        try {
            for (ColumnFamilyHandle family : handles.values()) {
                db.setOptions(
                        family,
                        MutableColumnFamilyOptions.builder()
                                .setDisableAutoCompactions(true)
                                .build());
            }
        } catch (RocksDBException e) {
            throw failed("stopping compactions", e);
        }
    }

    UncheckedIOException failed(String operation, RocksDBException cause) {
        return RocksFailure.ioFailure(directory, operation, cause);
    }

    ColumnFamilyHandle handle(RocksFamily family) {
        return Objects.requireNonNull(handles.get(family));
    }

    @Override
    public void close() {
        pacer.stop();
        guard.ifOpen(maintenance::cancel);
        guard.close(() -> {
            maintenance.close();
            snapshots.forEach(this::release);
            handles.values().forEach(Closing::quietly);
            Closing.quietly(db);
            options.close();
        });
    }
}
