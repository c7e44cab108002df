package io.quorate.storage.store;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.Expiries.Due;
import io.quorate.core.port.KeyValueStore;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.port.SnapshotSink;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.port.StoredChange;
import io.quorate.core.wire.KeyRecordsV1;
import io.quorate.core.wire.RecordCodecV1;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Records, metas, changes and snapshots for tests. */
public final class StoreSamples {
    static final int CHUNK_BYTES = 200;
    private static final int ALL = 1_000_000;

    private StoreSamples() {}

    public static Bytes key(String text) {
        return Bytes.utf8(text);
    }

    public static Record record(long index, String text) {
        return expiring(index, text, Record.NEVER);
    }

    public static Record expiring(long index, String text, long expiresMillis) {
        return Record.of(Value.json(text), new Revision(1, index), 1_700_000_000_000L + index, expiresMillis);
    }

    public static ReplicaMeta meta(int partition, int generation, long index) {
        return meta(partition, generation, index, 0);
    }

    public static ReplicaMeta meta(int partition, int generation, long index, int remembered) {
        LogPosition applied = new LogPosition(2, index);
        return new ReplicaMeta(
                partition,
                generation,
                true,
                3,
                applied,
                1_700_000_000_000L + index,
                new ClockOffset(index % 2 == 0 ? -3_600_000 : 0),
                remembered);
    }

    public static ReplicaMeta deleted(int partition, int generation, long term) {
        return ReplicaMeta.dropped(partition, generation, term);
    }

    public static StoredChange put(String key, Record record) {
        return new StoredChange(Space.KEYS, key(key), Optional.of(record));
    }

    public static StoredChange delete(String key) {
        return new StoredChange(Space.KEYS, key(key), Optional.empty());
    }

    public static StoredChange remember(String id, Record record) {
        return new StoredChange(Space.SYSTEM, key(id), Optional.of(record));
    }

    static StoredChange forget(String id) {
        return new StoredChange(Space.SYSTEM, key(id), Optional.empty());
    }

    public static Bytes pagesId(String databasePrefix, int serial) {
        return PageKeys.id(key(databasePrefix), new Revision(1, 1), serial);
    }

    /** Returns the pages of a collection in key order, with content that does not compress. */
    public static List<StoredChange> pages(Bytes id, int count) {
        Random random = new Random(count);
        List<StoredChange> pages = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            byte[] content = new byte[100];
            random.nextBytes(content);
            Record page = Record.of(Value.raw(Bytes.wrap(content), ""), new Revision(1, 1), 0, Record.NEVER);
            pages.add(new StoredChange(Space.PAGES, PageKeys.page(id, number), Optional.of(page)));
        }
        return pages;
    }

    public static StoredChange deletePage(Bytes pageOrId) {
        return new StoredChange(Space.PAGES, pageOrId, Optional.empty());
    }

    /** Reads all client keys of the partition with point reads. */
    public static NavigableMap<Bytes, Record> content(KeyValueStore store, int partition) {
        NavigableMap<Bytes, Record> content = new TreeMap<>();
        for (Bytes key : keysFrom(store, partition, Bytes.EMPTY, ALL)) {
            content.put(key, store.read(partition, Space.KEYS, key).orElseThrow());
        }
        return content;
    }

    /** Reads the records of all spaces from a snapshot. */
    public static NavigableMap<SpaceKey, Record> everything(KeyValueStore store, int partition) {
        NavigableMap<SpaceKey, Record> everything = new TreeMap<>();
        try (SnapshotSource source = store.openSnapshot(partition)) {
            for (Bytes chunk : chunks(source)) {
                KeyRecordsV1.read(chunk)
                        .forEachRemaining(
                                pair -> everything.put(new SpaceKey(pair.space(), pair.key()), pair.record()));
            }
        }
        return everything;
    }

    /** Qualifies the keys with the client key space. */
    public static NavigableMap<SpaceKey, Record> ofClients(Map<Bytes, Record> content) {
        NavigableMap<SpaceKey, Record> records = new TreeMap<>();
        content.forEach((key, record) -> records.put(new SpaceKey(Space.KEYS, key), record));
        return records;
    }

    public static List<Bytes> chunks(Map<Bytes, Record> content) {
        return chunksOfAll(ofClients(content));
    }

    public static List<Bytes> chunksOfAll(Map<SpaceKey, Record> records) {
        KeyRecordsV1.Packer packer = new KeyRecordsV1.Packer();
        List<Bytes> chunks = new ArrayList<>();
        new TreeMap<>(records).forEach((at, record) -> {
            if (!packer.add(at.space(), at.key(), record, CHUNK_BYTES)) {
                chunks.add(packer.finishChunk());
                packer.add(at.space(), at.key(), record, CHUNK_BYTES);
            }
        });
        if (!packer.isEmpty()) {
            chunks.add(packer.finishChunk());
        }
        return chunks;
    }

    public static List<Bytes> chunks(SnapshotSource source) {
        List<Bytes> chunks = new ArrayList<>();
        for (Optional<Bytes> chunk = source.next(CHUNK_BYTES); chunk.isPresent(); chunk = source.next(CHUNK_BYTES)) {
            chunks.add(chunk.get());
        }
        return chunks;
    }

    public static void install(KeyValueStore store, ReplicaMeta meta, Map<Bytes, Record> content) {
        installAll(store, meta, ofClients(content));
    }

    static void installAll(KeyValueStore store, ReplicaMeta meta, Map<SpaceKey, Record> records) {
        SnapshotSink sink = store.stageSnapshot(meta.partition());
        chunksOfAll(records).forEach(sink::add);
        sink.install(meta);
    }

    /** The expected expiries of a store with these records. */
    static Expiries expiries(Map<SpaceKey, Record> records, long logTimeMillis, int limit) {
        return Expiries.among(
                records.entrySet().stream()
                        .map(each -> Due.of(each.getKey().space(), each.getKey().key(), each.getValue())),
                0,
                logTimeMillis,
                limit);
    }

    /** The expected digest of a store with these records. */
    public static long digest(NavigableMap<SpaceKey, Record> records) {
        ContentDigest digest = new ContentDigest();
        records.forEach((at, record) -> digest.add(at.space(), at.key(), RecordCodecV1.encode(record)));
        return digest.value();
    }

    /** Copies the directory as a killed process would leave it. */
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    public static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    public static List<Bytes> keysFrom(KeyValueStore store, int partition, Bytes from, int limit) {
        return store.recordsFrom(partition, from, limit).stream()
                .map(KeyedRecord::key)
                .toList();
    }
}
