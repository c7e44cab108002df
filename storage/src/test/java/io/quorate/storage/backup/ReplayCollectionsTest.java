package io.quorate.storage.backup;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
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
import io.quorate.core.collection.Garbage;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.PageSource;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.wire.KeyRecordsV1.KeyRecord;
import io.quorate.storage.ChunkedSnapshotSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores of lists that have pages. Both partitions run the same steps on keys of their own. */
class ReplayCollectionsTest {
    private static final int PARTITIONS = 2;

    private final Archive archive =
            new Archive("target", new BackedUpCluster.MemoryStorage(), new BackupFormatV1(Optional.empty()));
    private final List<Partition> partitions = List.of(new Partition(0), new Partition(1));
    private final List<BackupFile> files = new ArrayList<>();

    @TempDir
    Path directory;

    /** The state and the log of a partition. An entry's log time is its index. */
    private static final class Partition {
        final int number;
        final TreeMap<Bytes, Record> keys = new TreeMap<>();
        final TreeMap<Bytes, Record> pages = new TreeMap<>();
        final PageSource source = new PageSource() {
            @Override
            public Bytes read(CollectionType type, Bytes key) {
                return requireNonNull(pages.get(key)).value().bytes();
            }

            @Override
            public boolean acceptsGarbage() {
                return true;
            }
        };
        final List<Entry> log = new ArrayList<>();
        final List<List<KeyRecord>> states = new ArrayList<>();

        Partition(int number) {
            this.number = number;
        }

        Bytes key(String name) {
            return IntStream.range(0, 100)
                    .mapToObj(suffix -> Bytes.utf8(name + suffix))
                    .filter(key -> new Partitioning(PARTITIONS).of(key) == number)
                    .findFirst()
                    .orElseThrow();
        }

        Record record(Value value, long expiresMillis) {
            return Record.of(value, new Revision(1, log.size() + 1), 0, expiresMillis);
        }

        void push(String name, int count, long expiresMillis) {
            change(name, expiresMillis, list -> {
                for (int each = 0; each < count; each++) {
                    Bytes element = Bytes.utf8(key(name) + "-" + log.size() + "-" + each);
                    list.primary().insert(list.length(), new Item(Bytes.EMPTY, element));
                }
            });
        }

        /** The first letter of the name stands for the prefix of a database. */
        void change(String name, long expiresMillis, Consumer<StoredCollection> step) {
            Record before = keys.get(key(name));
            StoredCollection list = before == null
                    ? new StoredCollection(CollectionType.LIST, source)
                    : StoredCollection.open(before.value(), source);
            step.accept(list);
            List<Change> changes = new ArrayList<>();
            Value value = list.save(
                    () -> PageKeys.id(Bytes.utf8(name.substring(0, 1)), new Revision(1, log.size() + 1), 0),
                    (_, page, content) -> changes.add(
                            content.isEmpty()
                                    ? new Change.DeletePage(page)
                                    : new Change.PutPage(page, record(Value.raw(content, ""), Record.NEVER))));
            changes.add(new Change.Put(key(name), record(value, expiresMillis)));
            commit(changes);
        }

        void delete(String name) {
            Bytes id = StoredCollection.idOf(requireNonNull(keys.get(key(name))).value());
            commit(List.of(new Change.Delete(key(name)), new Change.DeletePage(id)));
        }

        void commit(List<Change> changes) {
            for (Change change : changes) {
                switch (change) {
                    case Change.Put put -> keys.put(put.key(), put.record());
                    case Change.PutPage put -> pages.put(put.key(), put.record());
                    case Change.DeletePage(Bytes key) -> pages.keySet().removeIf(page -> page.startsWith(key));
                    case Change.Clear(KeyRanges cleared) ->
                        Stream.of(keys, pages).forEach(space -> space.keySet().removeIf(cleared::contains));
                    default -> change.clientKey().ifPresent(keys::remove);
                }
            }
            log.add(new Entry(1, log.size() + 1, log.isEmpty() ? 0 : 1, log.size() + 1, 0, changes));
            List<KeyRecord> state = new ArrayList<>();
            keys.forEach((key, record) -> state.add(new KeyRecord(Space.KEYS, key, record)));
            pages.forEach((key, record) -> state.add(new KeyRecord(Space.PAGES, key, record)));
            states.add(state);
        }

        List<Item> elements(Bytes key) {
            return all(StoredCollection.open(requireNonNull(keys.get(key)).value(), source));
        }
    }

    private static List<Item> all(StoredCollection list) {
        return list.primary().range(0, list.length());
    }

    private static RestorePoint pointAt(long index) {
        return new RestorePoint(
                index,
                index,
                List.of(new LogPosition(1, index), new LogPosition(1, index)),
                Partitioner.SHA256,
                Optional.empty());
    }

    private RestorePoint last() {
        return pointAt(partitions.getFirst().log.size());
    }

    /** Takes the full backups at an index, and incremental backups of all entries. */
    private Catalog backUp(int fullIndex) {
        Spool spool = new Spool(directory, BackupSecrets.NONE, Long.MAX_VALUE, 0);
        for (Partition partition : partitions) {
            var records = new ChunkedSnapshotSource(
                    partition.states.get(fullIndex - 1).iterator(), 0, () -> {});
            files.add(archive.writeFullBackup(
                    partition.number, new LogPosition(1, fullIndex), fullIndex, records, _ -> {}));
            partition.log.forEach(entry -> spool.add(partition.number, entry));
        }
        spool.flush();
        spool.names().forEach(name -> files.add(spool.upload(name, archive).orElseThrow()));
        var label = new Archive.Label(new UUID(7, 7), 0, AccessRules.NONE, RedisConfig.NONE);
        archive.claim(label);
        new CatalogWriter(archive, label).add(new CatalogPage(files, List.of(last())), label);
        return new Catalog(archive, Catalog.Check.CHECKSUMS);
    }

    @Test
    void everyRestorePointHasExactlyItsPages() {
        for (Partition partition : partitions) {
            Stream.of("a", "b", "bb", "c", "d").forEach(name -> partition.push(name, 200, Record.NEVER));
            partition.push("b", 100, Record.NEVER);
            partition.change("a", Record.NEVER, list -> list.primary().removeRange(0, 120));
            partition.delete("b");
            partition.push("b", 100, Record.NEVER);
            partition.commit(List.of(new Change.Clear(new KeyRanges(List.of(Bytes.utf8("c"), Bytes.utf8("d"))))));
            partition.push("c", 100, Record.NEVER);
            partition.delete("c");
            partition.commit(List.of(new Change.Clear()));
            partition.push("a", 100, Record.NEVER);
        }
        Catalog catalog = backUp(5);
        for (int index = 5; index <= partitions.getFirst().log.size(); index++) {
            try (Replay replay = Replay.ofAll(catalog, pointAt(index), KeyPrefix.ALL)) {
                for (Partition partition : partitions) {
                    assertThat(replay.snapshot(partition.number))
                            .toIterable()
                            .as("entry %d", index)
                            .containsExactlyElementsOf(partition.states.get(index - 1));
                }
            }
        }
    }

    @Test
    void aReaderOfAPrefixGetsTheElements() {
        for (Partition partition : partitions) {
            Stream.of("a", "b", "bb").forEach(name -> partition.push(name, 4_000, Record.NEVER));
            partition.push("b", 100, Record.NEVER);
            partition.push("bbb", 1, Record.NEVER);
        }
        try (Replay replay = Replay.ofAll(backUp(2), last(), KeyPrefix.decode(Bytes.utf8("b")))) {
            var records = replay.records();
            for (Partition partition : partitions) {
                for (Bytes key : partition.keys.tailMap(Bytes.utf8("b")).keySet()) {
                    KeyedRecord next = records.next();
                    assertThat(next.key()).isEqualTo(key);
                    assertThat(all(replay.open(next))).isEqualTo(partition.elements(key));
                }
            }
            assertThat(records).isExhausted();
        }
    }

    @Test
    void anExpiredKeyStaysWithItsPagesButIsNotRead() {
        for (Partition partition : partitions) {
            partition.push("a", 200, 3);
            partition.push("b", 1, 3);
            partition.commit(List.of(new Change.Time()));
        }
        Catalog catalog = backUp(1);
        try (Replay replay = Replay.ofAll(catalog, last(), KeyPrefix.ALL)) {
            var records = replay.snapshot(0);
            KeyRecord owner = records.next();
            assertThat(owner.key()).isEqualTo(partitions.getFirst().key("a"));
            assertThat(owner.record().expiredAt(1)).isTrue();
            assertThat(records)
                    .toIterable()
                    .extracting(KeyRecord::key)
                    .containsExactlyElementsOf(partitions.getFirst().pages.keySet());
        }
        try (Replay replay = Replay.ofAll(catalog, last(), KeyPrefix.ALL)) {
            assertThat(replay.records()).isExhausted();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void garbageIsRestoredAsExpiredWithTheRestOfItsPages(int fullIndex) {
        for (Partition partition : partitions) {
            partition.push("a", 40_000, Record.NEVER);
            partition.change("a", Record.NEVER, list -> list.primary().removeRange(0, 36_000));
            Bytes key = partition.pages.keySet().stream()
                    .filter(PageKeys::isGarbage)
                    .findFirst()
                    .orElseThrow();
            List<Change> step = new ArrayList<>();
            new Garbage(
                            key,
                            page -> Optional.ofNullable(partition.pages.get(page))
                                    .map(found -> found.value().bytes()))
                    .visit(() -> !step.isEmpty(), page -> step.add(new Change.DeletePage(page)));
            partition.commit(step);
        }

        try (Replay replay = Replay.ofAll(backUp(fullIndex), last(), KeyPrefix.ALL)) {
            List<KeyRecord> restored = new ArrayList<>();
            replay.snapshot(0).forEachRemaining(restored::add);
            assertThat(restored)
                    .map(KeyRecord::key)
                    .isEqualTo(partitions.getFirst().states.getLast().stream()
                            .map(KeyRecord::key)
                            .toList());
            assertThat(restored)
                    .filteredOn(each -> each.record().expiresMillis() == 1)
                    .singleElement()
                    .matches(each -> PageKeys.isGarbage(each.key()));
        }
    }

    @Test
    void aMissingPageFailsTheRead() {
        for (Partition partition : partitions) {
            partition.push("a", 200, Record.NEVER);
            partition.commit(List.of(new Change.DeletePage(partition.pages.lastKey())));
        }
        try (Replay replay = Replay.ofAll(backUp(1), last(), KeyPrefix.ALL)) {
            StoredCollection list = replay.open(replay.records().next());
            assertThatThrownBy(() -> all(list)).hasMessageContaining("lacks a page of a list");
        }
    }

    @Test
    void aHistoryShowsSummaries() {
        for (Partition partition : partitions) {
            partition.push("a", 200, Record.NEVER);
            partition.push("a", 1, Record.NEVER);
            partition.delete("a");
        }
        assertThat(KeyVersions.of(
                        backUp(1),
                        new Partitioning(PARTITIONS),
                        partitions.getLast().key("a"),
                        10))
                .map(version -> version.record()
                        .map(record -> record.value().bytes().asUtf8().orElseThrow())
                        .orElse("deleted"))
                .containsExactly("{\"type\":\"list\",\"length\":200}", "{\"type\":\"list\",\"length\":201}", "deleted");
    }
}
