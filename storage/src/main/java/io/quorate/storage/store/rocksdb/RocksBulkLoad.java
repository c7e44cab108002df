package io.quorate.storage.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.log.FieldTimes;
import io.quorate.core.log.Space;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.Expiries.Due;
import io.quorate.core.port.KeyTally;
import io.quorate.core.port.SnapshotSink;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.RecordCodecV1;
import io.quorate.platform.threads.Parallel;
import io.quorate.storage.ExternalSort;
import io.quorate.storage.ExternalSort.Buffer;
import io.quorate.storage.ExternalSort.Cursor;
import io.quorate.storage.store.rocksdb.layout.DataKeys;
import io.quorate.storage.store.rocksdb.layout.ExpiryKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Stages the snapshots of several partitions from records that arrive in any order, on several threads (ADR 116). The records
 * and their entries in the expiry index are sorted, and then written as table files that do not overlap. RocksDB takes these
 * into its last level, so it has nothing to compact.
 */
public final class RocksBulkLoad implements AutoCloseable {
    /** A key is sorted behind its column family. A file has one column family and one partition. */
    private static final int FILE_PREFIX_BYTES = 1 + Integer.BYTES;

    /** Two records have the same key. */
    public static final class RepeatedKeyException extends IOException {
        public final transient Bytes storedKey;

        RepeatedKeyException(Bytes storedKey) {
            this.storedKey = storedKey;
        }
    }

    /** A snapshot that is ready to be installed, and the number of its keys. */
    public record Staged(SnapshotSink sink, long keys) {}

    private final IntFunction<RocksStore> stores;
    private final int bufferBytes;
    private final ExternalSort sort;
    private final Map<Integer, RocksSnapshotSink> sinks = new ConcurrentHashMap<>();
    private final List<Writer> writers = new CopyOnWriteArrayList<>();

    /**
     * @param stores returns the store of a partition, which has reached the feature level of compact sizes
     * @param bufferBytes each thread has two buffers of this size
     */
    public RocksBulkLoad(IntFunction<RocksStore> stores, Path scratch, int bufferBytes) {
        this.stores = stores;
        this.bufferBytes = bufferBytes;
        this.sort = new ExternalSort(scratch, bufferBytes);
    }

    /** Takes the records of one thread. */
    public final class Writer {
        private record Share(RocksSnapshotSink sink, KeyTally counts) {}

        private final Buffer buffer = sort.newBuffer();
        private final Map<Integer, Share> shares = new HashMap<>();
        private final Function<Integer, Share> shareOf = this::newShare;
        private final ByteWriter sortKey = new ByteWriter();
        private final ByteWriter encoded = new ByteWriter();

        public Writer() {
            writers.add(this);
        }

        public void add(int partition, Space space, Bytes key, Record record) {
            Share share = shares.computeIfAbsent(partition, shareOf);
            encoded.clear();
            RecordCodecV1.write(encoded, record);
            share.counts().add(space, key, record, KeyTally.compactBytes(space, key, record.value()), 1);
            int generation = DataKeys.generation(space, share.sink().keyGeneration);
            add(RocksFamily.of(space), DataKeys.of(partition, generation, key), encoded.view());
            long dueMillis = FieldTimes.dueMillis(record);
            if (dueMillis != Record.NEVER) {
                Due due = new Due(space, key, dueMillis);
                add(RocksFamily.EXPIRY, ExpiryKeys.of(partition, share.sink().keyGeneration, due), Bytes.EMPTY);
            }
        }

        private Share newShare(int partition) {
            stores.apply(partition).featureLevel(FeatureLevel.V0_7);
            RocksSnapshotSink sink = sinks.computeIfAbsent(
                    partition, _ -> stores.apply(partition).target().stageSnapshot(partition));
            return new Share(sink, new KeyTally(List.of(), true));
        }

        private void add(RocksFamily family, byte[] key, Bytes value) {
            sortKey.clear();
            sortKey.u8(RocksFamily.GENERATIONS.indexOf(family));
            sortKey.raw(Bytes.wrap(key));
            sort.add(buffer, sortKey.view(), value);
        }
    }

    /** Writes the files, once all writers have ended. Returns the snapshots of the partitions that have records. */
    public Map<Integer, Staged> finish(int threads) throws IOException {
        // The markers of unreferenced keys must be on disk before the files.
        sinks.values().stream().map(sink -> sink.database).distinct().forEach(database -> {
            try (var _ = database.enter()) {
                database.flush();
            }
        });
        Cursor sorted = sort.sorted();
        Parallel.repeat("load-store", threads, () -> {
            Buffer file = new Buffer(bufferBytes);
            return () -> writeFile(sorted, file);
        });
        Map<Integer, Staged> staged = new HashMap<>();
        writers.forEach(writer ->
                writer.shares.values().forEach(share -> share.sink().counts.add(share.counts())));
        sinks.forEach((partition, sink) -> staged.put(
                partition,
                new Staged(
                        sink,
                        sink.counts.counts().stream().mapToLong(KeyCounts::keys).sum())));
        return staged;
    }

    /** One thread at a time merges the next records, while the others compress theirs. */
    private boolean writeFile(Cursor sorted, Buffer file) throws RepeatedKeyException {
        Bytes prefix;
        synchronized (sort) {
            Bytes key = sorted.nextKey();
            if (key == null) {
                return false;
            }
            prefix = key.slice(0, FILE_PREFIX_BYTES);
            for (boolean isFull = false; !isFull && key != null && key.startsWith(prefix); ) {
                Bytes added = key;
                isFull = file.add(added.view(1, added.length()), sorted.value());
                key = sorted.nextKey();
                if (Objects.equals(added, key)) {
                    throw new RepeatedKeyException(added.slice(1 + DataKeys.PREFIX_BYTES, added.length()));
                }
            }
        }
        int partition = DataKeys.partition(prefix.slice(1, FILE_PREFIX_BYTES).toArray());
        RocksDatabase database = Objects.requireNonNull(sinks.get(partition)).database;
        try (var _ = database.enter()) {
            database.ingest(RocksFamily.GENERATIONS.get(prefix.at(0)), file.drain());
        }
        return true;
    }

    @Override
    public void close() {
        sort.close();
    }
}
