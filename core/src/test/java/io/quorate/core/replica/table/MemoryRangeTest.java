package io.quorate.core.replica.table;

import static io.quorate.core.replica.Entries.changing;
import static io.quorate.core.replica.Entries.delete;
import static io.quorate.core.replica.Entries.key;
import static io.quorate.core.replica.Entries.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanRequest;
import io.quorate.api.Value;
import io.quorate.core.key.Database;
import io.quorate.core.key.InternalRecord;
import io.quorate.core.log.Change;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.port.RecordChunk;
import io.quorate.core.replica.Entries;
import io.quorate.core.replica.state.RecoveredReplica;
import io.quorate.core.scan.OmittedValues;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MemoryRangeTest {
    private final KeyTable table = new KeyTable(RecoveredReplica.empty(0, 0, 0).state(), 1, new TableMemory());
    private final NavigableMap<Bytes, Record> store = new TreeMap<>();
    private final Deque<FrozenTable> unflushed = new ArrayDeque<>();
    private int storeReads;

    private void apply(Change... changes) {
        table.apply(changing(table.applied().index() + 1, changes));
    }

    private void toStore(FrozenTable frozen) {
        store.keySet().removeIf(frozen.cleared()::contains);
        frozen.sorted().stream()
                .filter(change -> change.space() == Space.KEYS)
                .forEach(change -> change.record()
                        .ifPresentOrElse(record -> store.put(change.key(), record), () -> store.remove(change.key())));
        table.flushed(frozen);
    }

    private List<KeyedRecord> stored(Bytes from, int limit) {
        storeReads++;
        return store.tailMap(from, true).entrySet().stream()
                .limit(Math.min(limit, 3))
                .map(each -> new KeyedRecord(each.getKey(), each.getValue()))
                .toList();
    }

    private ScannedPage page(String prefix, Bytes from, int limit, ScanDetail detail) {
        ScanRequest request = new ScanRequest(0, Bytes.utf8(prefix), from, limit, ScanRequest.MAX_BYTES, detail);
        return table.range(request.prefix(), from, limit)
                .page(request, (within, first, most) -> RecordChunk.of(within, stored(first, most)));
    }

    private List<String> keys(String prefix, String from) {
        return page(prefix, Bytes.utf8(from), 100, ScanDetail.VALUES).records().stream()
                .map(found -> found.key() + "=" + found.record().value().bytes())
                .toList();
    }

    @Test
    void theNewestVersionOfEachKeyWins() {
        apply(put("a/1", "1"), put("a/2", "1"), put("b", "1"));
        toStore(table.freeze());
        apply(delete("a/1"), put("a/4", "1"));
        table.freeze();
        apply(put("a/3", "1"), put("a/4", "2"));

        assertThat(keys("a/", "")).containsExactly("a/2=1", "a/3=1", "a/4=2");
        assertThat(keys("a/", "a/3")).containsExactly("a/3=1", "a/4=2");
        assertThat(keys("", "")).containsExactly("a/2=1", "a/3=1", "a/4=2", "b=1");
        assertThat(keys("c", "")).isEmpty();
    }

    /** Unless it finds the marker, that release lists the keys of the database among the sharded ones. */
    @Test
    void onlyTheProbeOfThePreviousReleaseFindsAMarker() {
        Database database = Database.UNSHARDED.getFirst();
        Bytes marker = InternalRecord.MARKER.in(database);
        Bytes key = database.stored(key("a"));
        store.put(marker, Entries.record("").withValue(InternalRecord.MARKER_VALUE));
        store.put(key, Entries.record("1"));

        ScannedPage probed = table.range(marker, marker, 1)
                .page(
                        new ScanRequest(0, marker, marker, 1, 1, ScanDetail.VALUES),
                        (within, first, most) -> RecordChunk.of(within, stored(first, most)));

        assertThat(probed.records()).containsExactly(new KeyedRecord(marker, store.get(marker)));
        assertThat(page(marker.toString(), marker, 1, ScanDetail.VALUES).records())
                .extracting(KeyedRecord::key)
                .containsExactly(key);
    }

    @Test
    void afterAClearOnlyLaterKeysAreVisible() {
        apply(put("a", "1"), put("b", "1"));
        toStore(table.freeze());
        apply(put("c", "1"));
        FrozenTable before = table.freeze();
        apply(put("d", "1"));
        apply(new Change.Clear());
        assertThat(keys("", "")).isEmpty();
        apply(put("b", "2"));
        FrozenTable clearing = table.freeze();
        apply(put("e", "1"));

        assertThat(keys("", "")).containsExactly("b=2", "e=1");
        assertThat(keys("b", "")).containsExactly("b=2");
        assertThat(storeReads).isZero();
        toStore(before);
        toStore(clearing);
        assertThat(keys("", "")).containsExactly("b=2", "e=1");
    }

    @Test
    void aRecreatedReplicaHidesItsPredecessorsKeys() {
        store.put(key("ghost"), Entries.record("1"));
        FrozenTable first = table.freeze();
        table.ignoreStoreUntil(first);
        apply(put("a", "1"));

        assertThat(keys("", "")).containsExactly("a=1");
        assertThat(storeReads).isZero();
    }

    @Test
    void keysExpiredByLogTimeAreHidden() {
        apply(new Change.Put(key("a"), Record.of(Value.json("1"), new Revision(1, 1), 0, 20)));
        ScannedPage before = page("", Bytes.EMPTY, 10, ScanDetail.VALUES);
        assertThat(before.count()).isEqualTo(1);
        assertThat(before.expiresMillis()).isEqualTo(20);
        apply(new Change.Time());
        assertThat(page("", Bytes.EMPTY, 10, ScanDetail.VALUES).count()).isZero();
    }

    @Test
    void aPageHasOnlyTheRequestedDetail() {
        apply(put("a", "1"), put("b", "2"));

        ScannedPage count = page("", Bytes.EMPTY, 10, ScanDetail.COUNT);
        assertThat(count.count()).isEqualTo(2);
        assertThat(count.records()).isEmpty();

        ScannedPage names = page("", Bytes.EMPTY, 1, ScanDetail.KEYS);
        assertThat(names.records()).map(KeyedRecord::key).containsExactly(key("a"));
        assertThat(OmittedValues.size(names.records().getFirst().record().value()))
                .contains(1);
        assertThat(names.next()).contains(key("b"));
    }

    @Test
    void aPageEndsAtItsByteLimit() {
        apply(put("a", "x".repeat(60)), put("b", "y".repeat(60)), put("c", "z"));
        ScanRequest request = new ScanRequest(0, Bytes.EMPTY, Bytes.EMPTY, 10, 200, ScanDetail.VALUES);

        ScannedPage page = table.range(Bytes.EMPTY, Bytes.EMPTY, 10)
                .page(request, (within, first, most) -> RecordChunk.of(within, stored(first, most)));

        assertThat(page.count()).isEqualTo(2);
        assertThat(page.next()).contains(key("c"));
    }

    @Test
    void aPageEndsAfterExaminingManyDeletedKeys() {
        for (int i = 0; i <= PageBuilder.MAX_TOMBSTONES; i++) {
            apply(delete("gone-%06d".formatted(i)));
        }
        apply(put("z", "1"));

        ScannedPage page = page("", Bytes.EMPTY, 10, ScanDetail.VALUES);

        assertThat(page.count()).isZero();
        assertThat(page.next()).contains(key("gone-%06d".formatted(PageBuilder.MAX_TOMBSTONES)));
        assertThat(page("", page.next().orElseThrow(), 10, ScanDetail.VALUES).count())
                .isEqualTo(1);
    }

    @Test
    void aPageEndsAmongTheTombstonesOfTheStore() {
        apply(put("a", "1"), put("z", "1"));
        ScanRequest request = new ScanRequest(0, Bytes.EMPTY, Bytes.EMPTY, 10, 1_000, ScanDetail.KEYS);

        ScannedPage page = table.range(Bytes.EMPTY, Bytes.EMPTY, 10)
                .page(
                        request,
                        (_, _, _) -> new RecordChunk(
                                List.of(), Optional.of(key("m" + ++storeReads)), PageBuilder.MAX_TOMBSTONES / 2));

        assertThat(page.records()).map(KeyedRecord::key).containsExactly(key("a"));
        assertThat(page.next()).contains(key("m2"));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void pagesTogetherShowEveryKeyOnce(long seed) {
        Random random = new Random(seed + Long.getLong("quorate.seed", 0));
        NavigableMap<Bytes, String> model = new TreeMap<>();
        for (int step = 0; step < 400; step++) {
            String name = (random.nextBoolean() ? "a/" : "b/") + random.nextInt(40);
            switch (random.nextInt(60) == 0 ? -1 : random.nextInt(14)) {
                case 12 -> {
                    Bytes start = key(name);
                    Bytes end = key(name.substring(0, 2) + "9".repeat(1 + random.nextInt(2)) + "~");
                    boolean isInverted = random.nextInt(4) == 0;
                    KeyRanges range = new KeyRanges(List.of(start, end));
                    apply(new Change.Clear(isInverted ? range.complement() : range));
                    model.keySet().removeIf(key -> isInverted != (key.compareTo(start) >= 0 && key.compareTo(end) < 0));
                }
                case 13 -> table.evictFlushed();
                case -1 -> {
                    apply(new Change.Clear());
                    model.clear();
                }
                case 0 -> unflushed.addLast(table.freeze());
                case 1 -> flushOldest();
                case 2, 3, 4 -> {
                    apply(delete(name));
                    model.remove(key(name));
                }
                default -> {
                    apply(put(name, "v" + step));
                    model.put(key(name), "v" + step);
                }
            }
            Bytes probed = key((random.nextBoolean() ? "a/" : "b/") + random.nextInt(40));
            assertThat(read(probed).map(record -> record.value().bytes().toString()))
                    .isEqualTo(Optional.ofNullable(model.get(probed)));
            if (step % 3 == 0) {
                String prefix = List.of("", "a/", "b/", "a/1", "c").get(random.nextInt(5));
                assertThat(inPages(prefix, 1 + random.nextInt(7))).isEqualTo(startingWith(model, prefix));
            }
        }
    }

    private Optional<Record> read(Bytes key) {
        return switch (table.lookup(Space.KEYS, key)) {
            case Lookup.Found(Record record) -> Optional.of(record);
            case Lookup.Absent _ -> Optional.empty();
            case Lookup.NotInMemory _ -> Optional.ofNullable(store.get(key));
        };
    }

    @Test
    void aClearedRangeOfTheStoreIsSkipped() {
        for (int i = 0; i < 100; i++) {
            apply(put("b" + i, "1"));
        }
        apply(put("a", "1"), put("c", "1"));
        toStore(table.freeze());
        apply(new Change.Clear(new KeyRanges(List.of(key("b"), key("c")))));
        apply(put("b7", "2"));
        assertThat(keys("", "")).containsExactly("a=1", "b7=2", "c=1");
        assertThat(storeReads).isEqualTo(3);
    }

    private void flushOldest() {
        if (!unflushed.isEmpty()) {
            toStore(unflushed.removeFirst());
        }
    }

    private NavigableMap<Bytes, String> inPages(String prefix, int limit) {
        NavigableMap<Bytes, String> found = new TreeMap<>();
        Optional<Bytes> from = Optional.of(Bytes.EMPTY);
        while (from.isPresent()) {
            ScannedPage page = page(prefix, from.get(), limit, ScanDetail.VALUES);
            assertThat(page.count()).isLessThanOrEqualTo(limit);
            page.records()
                    .forEach(each -> assertThat(found.put(
                                    each.key(), each.record().value().bytes().toString()))
                            .isNull());
            from = page.next();
        }
        return found;
    }

    private static NavigableMap<Bytes, String> startingWith(NavigableMap<Bytes, String> model, String prefix) {
        NavigableMap<Bytes, String> wanted = new TreeMap<>(model);
        wanted.keySet().removeIf(key -> !key.startsWith(Bytes.utf8(prefix)));
        return wanted;
    }
}
