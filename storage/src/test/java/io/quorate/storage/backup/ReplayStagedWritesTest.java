package io.quorate.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.access.AccessRules;
import io.quorate.core.backup.BackupFile;
import io.quorate.core.backup.CatalogPage;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.log.StagedParts;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.wire.ByteWriter;
import io.quorate.core.wire.EntryCodecV1;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import io.quorate.storage.ChunkedSnapshotSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores at every entry of two consecutive large writes, from a full backup at every earlier entry. */
class ReplayStagedWritesTest {
    private static final List<String> KEYS = List.of("a", "b", "c", "d");

    private final List<Entry> log = new ArrayList<>();
    private final Map<Space, Map<Bytes, Record>> state = new TreeMap<>();
    private final List<List<KeyRecord>> states = new ArrayList<>();

    /** The number of writes that each entry has decided so far. */
    private final List<Integer> decided = new ArrayList<>();

    private int writes;

    @TempDir
    Path directory;

    private Record record(Value value) {
        return Record.of(value, new Revision(1, log.size() + 1), 0, Record.NEVER);
    }

    private Change put(String key, int write) {
        return new Change.Put(Bytes.utf8(key), record(Value.raw(Bytes.utf8("" + write), "")));
    }

    private Change system(Bytes id, Bytes content) {
        return new Change.PutSystem(id, record(Value.raw(content, "")));
    }

    private Change progress(StagedParts parts) {
        return parts.isEmpty()
                ? new Change.Expire(Space.SYSTEM, SystemKeys.STAGED)
                : system(SystemKeys.STAGED, parts.encode());
    }

    private Map<Bytes, Record> space(Space space) {
        return state.computeIfAbsent(space, _ -> new TreeMap<>());
    }

    private void commit(Change... changes) {
        for (Change change : changes) {
            switch (change) {
                case Change.Put(Bytes key, Record record) -> space(Space.KEYS).put(key, record);
                case Change.PutPage(Bytes key, Record record) ->
                    space(Space.PAGES).put(key, record);
                case Change.PutSystem(Bytes id, Record record) ->
                    space(Space.SYSTEM).put(id, record);
                case Change.Expire(Space space, Bytes key) -> space(space).remove(key);
                default -> throw new IllegalArgumentException(change.toString());
            }
        }
        log.add(new Entry(1, log.size() + 1, log.isEmpty() ? 0 : 1, 0, 0, List.of(changes)));
        List<KeyRecord> records = new ArrayList<>();
        state.forEach((space, all) -> all.forEach((key, record) -> records.add(new KeyRecord(space, key, record))));
        states.add(records);
        decided.add(writes);
    }

    /** Logs what {@code StagedWrites} logs for a new list with pages, and one key in each part. */
    private void writeInParts() {
        int write = writes + 1;
        Bytes id = PageKeys.id(Bytes.EMPTY, new Revision(1, log.size()), 0);
        StoredCollection list = new StoredCollection(CollectionType.LIST, (_, _) -> Bytes.EMPTY);
        for (int element = 0; element < 3; element++) {
            list.primary().insert(element, new Item(Bytes.EMPTY, Bytes.wrap(new byte[3_500])));
        }
        Value root = list.save(
                () -> id,
                (_, page, content) -> commit(
                        new Change.PutPage(page, record(Value.raw(content, ""))),
                        progress(new StagedParts(false, 0, 0, List.of(id)))));
        int parts = KEYS.size();
        for (int part = 0; part < parts; part++) {
            ByteWriter encoded = new ByteWriter();
            EntryCodecV1.write(encoded, new Entry(1, log.size() + 1, 1, 0, 0, List.of(put(KEYS.get(part), write))));
            commit(
                    system(SystemKeys.ofPart(part), encoded.toBytes()),
                    progress(new StagedParts(false, 0, part + 1, List.of(id))));
        }
        writes++;
        commit(new Change.Put(Bytes.utf8("list" + write), record(root)), progress(new StagedParts(true, 0, parts)));
        for (int part = 0; part < parts; part++) {
            commit(
                    put(KEYS.get(part), write),
                    new Change.Expire(Space.SYSTEM, SystemKeys.ofPart(part)),
                    progress(new StagedParts(true, part + 1, parts)));
        }
    }

    private static RestorePoint pointAt(int index) {
        return new RestorePoint(index, index, List.of(new LogPosition(1, index)), Partitioner.SHA256, Optional.empty());
    }

    private Catalog backUp(int fullIndex) {
        Archive archive =
                new Archive("target", new BackedUpCluster.MemoryStorage(), new BackupFormatV1(Optional.empty()));
        var records = new ChunkedSnapshotSource(states.get(fullIndex - 1).iterator(), 0, () -> {});
        List<BackupFile> files = new ArrayList<>();
        files.add(archive.writeFullBackup(0, new LogPosition(1, fullIndex), 0, records, _ -> {}));
        Spool spool = new Spool(directory.resolve("spool" + fullIndex), BackupSecrets.NONE, Long.MAX_VALUE, 0);
        // The files of different leaders are in no particular order.
        for (List<Entry> entries :
                log.stream().gather(Gatherers.windowFixed(3)).toList().reversed()) {
            entries.forEach(entry -> spool.add(0, entry));
            spool.flush();
        }
        spool.names().forEach(name -> files.add(spool.upload(name, archive).orElseThrow()));
        var label = new Archive.Label(new UUID(7, 7), 0, AccessRules.NONE, RedisConfig.NONE);
        archive.claim(label);
        new CatalogWriter(archive, label).add(new CatalogPage(files, List.of(pointAt(log.size()))), label);
        return new Catalog(archive, Catalog.Check.NONE);
    }

    private Replay replay(Catalog catalog, int index) {
        return new Replay(catalog, pointAt(index), List.of(0), KeyPrefix.ALL, directory);
    }

    private static List<String> contents(Iterator<KeyRecord> records) {
        List<String> contents = new ArrayList<>();
        records.forEachRemaining(each -> contents.add(each.key()
                + (KEYS.contains(each.key().toString())
                        ? "=" + each.record().value().bytes()
                        : "")));
        return contents;
    }

    @Test
    void aDecidedWriteIsCompletedAndAnyOtherLeavesNothing() {
        commit(KEYS.stream().map(key -> put(key, 0)).toArray(Change[]::new));
        List<List<KeyRecord>> whole = new ArrayList<>(List.of(states.getLast()));
        for (int write = 0; write < 2; write++) {
            writeInParts();
            whole.add(states.getLast());
        }
        assertThat(whole.getLast()).anyMatch(each -> each.space() == Space.PAGES);

        for (int full = 1; full <= log.size(); full++) {
            Catalog catalog = backUp(full);
            for (int index = full; index <= log.size(); index++) {
                try (Replay replay = replay(catalog, index)) {
                    assertThat(contents(replay.snapshot(0)))
                            .as("entry %d, from a full backup at %d", index, full)
                            .isEqualTo(
                                    contents(whole.get(decided.get(index - 1)).iterator()));
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theSettingsOfAPartitionAreThoseOfTheRestorePoint(int full) {
        commit(system(SystemKeys.NOTIFICATIONS, Bytes.utf8("early")));
        commit(system(SystemKeys.READ_ONLY, Bytes.utf8("closed")));
        writeInParts();
        int point = log.size();
        commit(system(SystemKeys.NOTIFICATIONS, Bytes.utf8("late")), system(SystemKeys.READ_ONLY, Bytes.EMPTY));

        List<KeyRecord> restored = new ArrayList<>();
        try (Replay replay = replay(backUp(full), point)) {
            replay.snapshot(0).forEachRemaining(restored::add);
        }
        assertThat(restored).map(KeyRecord::space).contains(Space.PAGES).isSorted();
        assertThat(restored)
                .filteredOn(each -> each.space() == Space.SYSTEM)
                .map(each -> each.record().value().bytes().toString())
                .containsExactly("closed", "early");
    }
}
