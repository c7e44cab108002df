package io.quorate.storage.store.rocksdb;

import static io.quorate.storage.store.StoreSamples.delete;
import static io.quorate.storage.store.StoreSamples.deletePage;
import static io.quorate.storage.store.StoreSamples.expiring;
import static io.quorate.storage.store.StoreSamples.key;
import static io.quorate.storage.store.StoreSamples.meta;
import static io.quorate.storage.store.StoreSamples.pages;
import static io.quorate.storage.store.StoreSamples.pagesId;
import static io.quorate.storage.store.StoreSamples.put;
import static io.quorate.storage.store.StoreSamples.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Value;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.port.KeyTally;
import io.quorate.core.port.SnapshotSink;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.port.StoredChange;
import io.quorate.core.wire.MalformedException;
import io.quorate.core.wire.RecordCodecV1;
import io.quorate.storage.store.KeyCountsV1;
import io.quorate.storage.store.ReplicaState;
import io.quorate.storage.store.SpaceKey;
import io.quorate.storage.store.StoreSamples;
import io.quorate.storage.store.rocksdb.layout.MetaKeys;
import io.quorate.storage.store.rocksdb.layout.RocksFamily;
import io.quorate.storage.store.rocksdb.shared.RocksMemory;
import io.quorate.storage.store.rocksdb.shared.RocksSettings;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The key counts of the RocksDB store equal a scan of it. */
@SuppressWarnings("NullAway.Init")
class RocksCountsTest {
    /** More records than a walk reads before it continues in the background. */
    private static final int MANY = 3_000;

    private static final List<String> PREFIXES = List.of("", prefix(1), prefix(10));
    private static final Record MARKER = record(1, "").withValue(InternalRecord.MARKER_VALUE);

    @TempDir
    Path directory;

    private RocksMemory memory;
    private RocksStore store;
    private Path current;
    private int generation = 1;
    private long index;
    private boolean isCompact;

    @BeforeEach
    void open() throws Exception {
        memory = RocksMemory.allocate(RocksSettings.DEFAULT);
        current = directory.resolve("store");
        store = RocksStore.open(current, memory);
    }

    @AfterEach
    void close() {
        store.close();
        memory.close();
    }

    private void reopen() throws Exception {
        store.close();
        store = RocksStore.open(current, memory);
    }

    private void crash() throws Exception {

        Path copy = directory.resolve("crash-" + ++index);
        Rocks.copyQuiet(store, current, copy);
        current = copy;
        reopen();
    }

    private void write(KeyRanges cleared, List<StoredChange> changes) {
        store.write(meta(0, generation, ++index), cleared, changes);
    }

    private Optional<List<KeyCounts>> counts() {
        return store.counts(0, KeyRanges.NONE, Stream.empty());
    }

    private List<KeyCounts> scanned() {
        KeyTally tally = new KeyTally(List.of(), isCompact);
        StoreSamples.everything(store, 0)
                .forEach((at, record) -> tally.add(at.space(), at.key(), RecordCodecV1.encode(record), 1));
        return tally.counts();
    }

    private void awaitCountsOfAScan() {
        Optional<List<KeyCounts>> expected = Optional.of(scanned());
        Rocks.await(() -> counts().equals(expected));
    }

    private void writeMany() {
        write(
                KeyRanges.NONE,
                IntStream.range(0, MANY)
                        .mapToObj(each -> put("k%04d".formatted(each), record(1, "v")))
                        .toList());
    }

    @Test
    void markersAndReservedKeysAreNotCountedButTakeSpace() {
        List<StoredChange> changes = List.of(
                put(".quorate-functions", record(1, "f")),
                put("a", expiring(1, "v", Long.MAX_VALUE / 2)),
                put("b", record(1, "v")),
                put(prefix(1), MARKER),
                put(prefix(1) + ".quorate-delivery-leases", record(1, "l")),
                put(prefix(1) + "a", record(1, "v")),
                put(prefix(2), record(1, "no marker")));
        write(KeyRanges.NONE, changes);
        int[] bytes = changes.stream().mapToInt(each -> each.bytes().length()).toArray();

        assertThat(counts())
                .contains(List.of(
                        new KeyCounts(Database.SHARDED, 2, 1, bytes[0] + bytes[1] + bytes[2], false),
                        new KeyCounts(new Database(1), 1, 0, bytes[3] + bytes[4] + bytes[5], true),
                        new KeyCounts(new Database(2), 0, 0, bytes[6], false)));
    }

    @Test
    void countsEqualAScanAfterWritesClearsDropsSnapshotsAndCrashes() throws Exception {
        Random random = new Random(Long.getLong("quorate.seed", 0));
        store.featureLevel(FeatureLevel.CURRENT);
        isCompact = true;
        write(KeyRanges.NONE, List.of());
        store.sync();
        for (int step = 1; step <= 100; step++) {
            write(randomClear(random), randomChanges(random));
            if (step % 50 == 10) {
                installOwnSnapshot();
            } else if (step % 25 == 0) {
                store.sync();
                write(randomClear(random), randomChanges(random));
                crash();
            }
            if (random.nextInt(5) == 0) {
                awaitCountsOfAScan();
            }
        }
        awaitCountsOfAScan();
    }

    @Test
    void aFlushOfTheShardedDatabaseSparesTheKeysAndPagesOfEveryOther() {
        write(KeyRanges.NONE, pages(pagesId(prefix(25), 1), 3));
        List<String> others = List.of(prefix(100) + "a", prefix(10), prefix(1) + "a", prefix(9) + "z");
        write(
                KeyRanges.NONE,
                others.stream().map(key -> put(key, record(1, "v"))).toList());
        List<KeyCounts> before = counts().orElseThrow();
        write(KeyRanges.NONE, List.of(put("a", record(1, "v")), put(Database.COMMON_PREFIX + "1~", record(1, "v"))));

        write(
                KeyRanges.withPrefixes(Database.UNSHARDED.stream()
                                .map(Database::prefix)
                                .toList())
                        .complement(),
                List.of());

        assertThat(before).hasSize(5);
        assertThat(counts()).contains(before);
        awaitCountsOfAScan();
    }

    @Test
    void anInstalledSnapshotNeedsNoRecount() {
        write(KeyRanges.NONE, pages(pagesId(prefix(1), 1), MANY));
        List<KeyCounts> before = counts().orElseThrow();
        installOwnSnapshot();
        assertThat(counts()).contains(before);
    }

    private void installOwnSnapshot() {
        SnapshotSink sink = store.stageSnapshot(0);
        try (SnapshotSource source = store.openSnapshot(0)) {
            source.next(1 << 19).ifPresent(sink::add);
        }
        sink.install(meta(0, ++generation, ++index));
    }

    private static KeyRanges randomClear(Random random) {
        KeyRanges database = new KeyRanges(List.of(new Database(1).prefix(), new Database(1).end()));
        return switch (random.nextInt(30)) {
            case 0 -> KeyRanges.ALL;
            case 1 -> new KeyRanges(List.of(new Database(1).prefix().successor(), new Database(1).end()));
            case 2 ->
                database.union(KeyRanges.of(InternalRecord.FUNCTIONS.in(Database.SHARDED)))
                        .complement();
            case 3 -> new KeyRanges(List.of(key("3"), key(prefix(1) + "3")));
            default -> KeyRanges.NONE;
        };
    }

    private static List<StoredChange> randomChanges(Random random) {
        Map<SpaceKey, StoredChange> changes = new TreeMap<>();
        for (int count = random.nextInt(12); count > 0; count--) {
            String prefix = PREFIXES.get(random.nextInt(PREFIXES.size()));
            String name = prefix + random.nextInt(10);
            StoredChange change = switch (random.nextInt(8)) {
                case 0, 1 -> delete(name);
                case 2 -> put(name, expiring(1, "v", Long.MAX_VALUE / 2));
                case 3 -> put(prefix(1), random.nextBoolean() ? MARKER : record(1, "no marker"));
                case 4 -> put(".quorate-functions", record(1, name));
                default -> put(name, record(1, "v".repeat(random.nextInt(50))));
            };
            changes.put(new SpaceKey(change.space(), change.key()), change);
        }
        Bytes id = pagesId(PREFIXES.get(random.nextInt(PREFIXES.size())), random.nextInt(2));
        List<StoredChange> pages = switch (random.nextInt(16)) {
            case 0 -> pages(id, MANY);
            case 1, 2, 3, 4 -> List.of(deletePage(id));
            case 5, 6 -> List.of(deletePage(pages(id, 1).getFirst().key()));
            default -> pages(id, random.nextInt(5));
        };
        return Stream.concat(changes.values().stream(), pages.stream()).toList();
    }

    @Test
    void aDenseBatchSubtractsExactlyWhatItReplaces() {
        writeMany();
        write(KeyRanges.NONE, pages(pagesId("", 1), MANY / 2));
        Stream<StoredChange> keys = IntStream.range(0, MANY)
                .mapToObj(each -> "k%04d%s".formatted(2 * each, each % 5 == 0 ? "x" : ""))
                .map(name -> name.endsWith("4") ? delete(name) : put(name, record(2, "longer")));

        write(
                KeyRanges.NONE,
                Stream.concat(keys, pages(pagesId("", 1), MANY).stream()).toList());

        assertThat(counts()).contains(scanned());
    }

    @Test
    void aClearDuringTheSubtractionOfADroppedCollectionVoidsIt() {
        Bytes id = pagesId("", 1);
        write(KeyRanges.NONE, pages(id, 5 * MANY));
        write(KeyRanges.NONE, List.of(deletePage(id)));
        write(KeyRanges.ALL, List.of(put("a", record(1, "v"))));
        // Walks end in order, so the end of this one shows that of the first.
        write(KeyRanges.NONE, pages(id, MANY));
        write(KeyRanges.NONE, List.of(deletePage(id)));

        awaitCountsOfAScan();
    }

    @Test
    void unflushedChangesCountLikeAWriteWithoutChangingTheStore() {
        write(KeyRanges.NONE, List.of(put("a", record(1, "v")), put("b", record(1, "v")), put("c", record(1, "v"))));
        Optional<List<KeyCounts>> before = counts();
        KeyRanges cleared = new KeyRanges(List.of(key("c")));
        List<StoredChange> changes = List.of(delete("a"), put("b", expiring(2, "w", Long.MAX_VALUE / 2)));

        Optional<List<KeyCounts>> predicted = store.counts(0, cleared, changes.stream());

        assertThat(counts()).isEqualTo(before);
        write(cleared, changes);
        assertThat(predicted).contains(scanned()).isNotEqualTo(before);
        assertThat(store.counts(0, cleared, changes.stream())).isEqualTo(predicted);
    }

    @Test
    void aStoreOfAReleaseWithoutCountsIsCounted() throws Exception {
        writeMany();
        assertThat(counts()).contains(scanned());
        store.sync();
        store.close();
        RocksDatabase database = RocksDatabase.open(current, memory, false);
        try (var _ = database.enter();
                RocksBatch batch = database.batch(0)) {
            batch.delete(RocksFamily.META, MetaKeys.counts(0));
            batch.write();
        }
        database.close();
        store = RocksStore.open(current, memory);

        assertThat(counts()).isEmpty();
        write(KeyRanges.NONE, List.of(delete("k0000"), delete("k2999"), put("l", record(1, "v"))));
        awaitCountsOfAScan();

        store.sync();
        crash();
        assertThat(counts()).contains(scanned());
    }

    @Test
    void sizesAreCountedAgainAtFeatureLevel8AndStayCompactAfterARestart() throws Exception {
        store.featureLevel(FeatureLevel.V0_6);
        Record document = record(1, "").withValue(Value.document("[" + "0.123456789,".repeat(50) + "1]"));
        write(KeyRanges.NONE, List.of(put("a", document), put("b", document)));
        store.sync();
        reopen();
        long storedBytes = counts().orElseThrow().getFirst().bytes();
        assertThat(storedBytes).isGreaterThan(1_200);

        store.featureLevel(FeatureLevel.V0_7);
        isCompact = true;
        assertThat(counts()).contains(scanned());
        assertThat(scanned().getFirst().bytes()).isLessThan(storedBytes / 2);

        // The second write replaces a record of which the cache has only a summary.
        write(KeyRanges.NONE, List.of(put("a", document)));
        write(KeyRanges.NONE, List.of(delete("a")));
        store.sync();
        crash();
        assertThat(counts()).contains(scanned());
    }

    @Test
    void theStoredRecordHasGoldenBytesAndDescribesOneState() {
        ReplicaState state = new ReplicaState(meta(0, 1, 9), 4);
        List<KeyCounts> counts = List.of(new KeyCounts(new Database(1), 300, 5, 7, true));
        Bytes encoded = KeyCountsV1.encode(state, false, counts);

        assertThat(HexFormat.of().formatHex(encoded.toArray())).isEqualTo("010402090101ac0205070123be5a7a");
        assertThat(KeyCountsV1.decode(state, encoded)).contains(counts);
        Bytes compact = KeyCountsV1.encode(state, true, counts);
        assertThat(HexFormat.of().formatHex(compact.toArray())).isEqualTo("020402090101ac020507019fc034c8");
        assertThat(KeyCountsV1.decode(state, compact)).contains(counts);
        assertThat(KeyCountsV1.decode(new ReplicaState(meta(0, 1, 10), 4), encoded))
                .isEmpty();
        assertThat(KeyCountsV1.decode(new ReplicaState(meta(0, 1, 9), 5), encoded))
                .isEmpty();
        for (int at = 0; at < encoded.length(); at++) {
            byte[] corrupt = encoded.toArray();
            corrupt[at] ^= 4;
            assertThatThrownBy(() -> KeyCountsV1.decode(state, Bytes.wrap(corrupt)))
                    .isInstanceOf(MalformedException.class);
        }
    }

    private static String prefix(int code) {
        return new Database(code).prefix().toString();
    }
}
