package io.quorate.storage.store;

import static io.quorate.storage.store.StoreSamples.deletePage;
import static io.quorate.storage.store.StoreSamples.deleted;
import static io.quorate.storage.store.StoreSamples.everything;
import static io.quorate.storage.store.StoreSamples.installAll;
import static io.quorate.storage.store.StoreSamples.key;
import static io.quorate.storage.store.StoreSamples.meta;
import static io.quorate.storage.store.StoreSamples.pages;
import static io.quorate.storage.store.StoreSamples.pagesId;
import static io.quorate.storage.store.StoreSamples.put;
import static io.quorate.storage.store.StoreSamples.record;
import static io.quorate.storage.store.StoreSamples.remember;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.collection.CollectionType;
import io.quorate.core.collection.Item;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.port.Expiries.Due;
import io.quorate.core.port.StoredChange;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The contract of every store for the pages of collections. */
abstract class PageContract extends SnapshotContract {
    private static final Bytes FIRST = pagesId("", 1);
    private static final Bytes SECOND = pagesId("", 2);
    private static final Bytes THIRD = pagesId("", 3);
    private static final List<StoredChange> OTHERS =
            List.of(put("k", record(1, "one")), remember("i", record(1, "two")));

    @SafeVarargs
    private static NavigableMap<SpaceKey, Record> recordsOf(List<StoredChange>... batches) {
        NavigableMap<SpaceKey, Record> records = new TreeMap<>();
        for (List<StoredChange> batch : batches) {
            batch.forEach(each -> records.put(
                    new SpaceKey(each.space(), each.key()), each.record().orElseThrow()));
        }
        return records;
    }

    private void assertHolds(int partition, NavigableMap<SpaceKey, Record> records) {
        assertThat(everything(store, partition)).isEqualTo(records);
        assertThat(store.digest(partition)).isEqualTo(StoreSamples.digest(records));
        assertThat(store.hasPages(partition))
                .isEqualTo(records.keySet().stream().anyMatch(at -> at.space() == Space.PAGES));
    }

    @Test
    void pagesAreASpaceOfTheirOwnAndSurviveACrash() throws Exception {
        List<StoredChange> pages = pages(FIRST, 300);
        Bytes last = pages.getLast().key();
        store.write(meta(5, 0, 1, 1), OTHERS);
        store.write(meta(6, 0, 1, 1), OTHERS);
        store.write(meta(5, 0, 2, 1), pages);
        store.write(meta(5, 0, 3, 1), List.of(deletePage(PageKeys.page(FIRST, 0))));
        store.sync();
        crash();

        assertHolds(5, recordsOf(OTHERS, pages.subList(1, 300)));
        assertHolds(6, recordsOf(OTHERS));
        assertThat(store.read(5, Space.PAGES, last)).isEqualTo(pages.getLast().record());
        assertThat(store.read(5, Space.KEYS, last)).isEmpty();
        assertThat(StoreSamples.keysFrom(store, 5, Bytes.EMPTY, 10)).containsExactly(key("k"));
        assertThat(store.pagesFrom(5, last, 10)).extracting(KeyedRecord::key).containsExactly(last);
    }

    @Test
    void aNewGenerationHasOnlyItsOwnPages() throws Exception {
        for (int partition = 1; partition <= 3; partition++) {
            store.write(meta(partition, 0, 1), pages(FIRST, 5));
        }
        store.write(meta(1, 1, 1), List.of());
        installAll(store, meta(2, 1, 9, 1), recordsOf(OTHERS, pages(SECOND, 20)));
        store.write(deleted(3, 0, 9), List.of());
        store.sync();
        crash();

        assertHolds(1, recordsOf());
        assertHolds(2, recordsOf(OTHERS, pages(SECOND, 20)));
        assertHolds(3, recordsOf());
    }

    @Test
    void deletingAnIdRemovesItsPagesHoweverMany() {
        for (int count : List.of(3, 1_500)) {
            store.write(meta(count % 10, 0, 1), pages(FIRST, 2));
            store.write(meta(count % 10, 0, 2), pages(SECOND, count));
            store.write(meta(count % 10, 0, 3), pages(THIRD, 2));
            store.write(meta(count % 10, 0, 4), List.of(deletePage(SECOND)));
            assertHolds(count % 10, recordsOf(pages(FIRST, 2), pages(THIRD, 2)));
            assertThat(store.read(count % 10, Space.PAGES, PageKeys.page(SECOND, 1)))
                    .isEmpty();

            store.write(meta(count % 10, 0, 5), List.of(deletePage(FIRST), deletePage(THIRD)));
            assertHolds(count % 10, recordsOf());
        }
    }

    @Test
    void aClearRemovesTheEarlierPagesInItsRanges() {
        KeyRanges database = new KeyRanges(List.of(key("b"), key("c")));
        store.write(meta(5, 0, 1), pages(FIRST, 2));
        store.write(meta(5, 0, 2), pages(pagesId("b", 1), 2));
        store.write(meta(5, 0, 3), pages(pagesId("c", 1), 2));

        store.write(meta(5, 0, 4), database, pages(pagesId("b", 2), 2));
        assertHolds(5, recordsOf(pages(FIRST, 2), pages(pagesId("b", 2), 2), pages(pagesId("c", 1), 2)));
        assertThat(store.read(5, Space.PAGES, PageKeys.page(pagesId("b", 1), 1)))
                .isEmpty();
        store.write(meta(5, 0, 5), database.complement(), List.of());
        assertHolds(5, recordsOf(pages(pagesId("b", 2), 2)));
        store.write(meta(5, 0, 6), KeyRanges.ALL, List.of());
        assertHolds(5, recordsOf());
    }

    @Test
    void garbageRecordsAreFoundUntilTheyAreDroppedOrCleared() {
        Record due = Record.of(Value.raw(key("roots"), ""), new Revision(1, 1), 100, 100);
        List<Bytes> keys = Stream.of(FIRST, SECOND, THIRD)
                .map(id -> PageKeys.garbage(id, 7))
                .toList();
        store.write(
                meta(5, 0, 1),
                keys.stream()
                        .map(key -> new StoredChange(Space.PAGES, key, Optional.of(due)))
                        .toList());
        assertThat(store.expired(5, 0, 100, 10).due()).map(Due::key).isEqualTo(keys);

        store.write(meta(5, 0, 2), new KeyRanges(List.of(THIRD, PageKeys.end(THIRD))), List.of(deletePage(FIRST)));
        assertThat(store.expired(5, 0, 100, 10).due()).containsExactly(new Due(Space.PAGES, keys.get(1), 100));
    }

    @Test
    void anExpiredCollectionNamesItsPages() {
        StoredCollection list = new StoredCollection(CollectionType.LIST, (_, _) -> null);
        while (!list.hasPages()) {
            list.primary().insert(0, new Item(Bytes.EMPTY, key("element")));
        }
        Value root = list.save(() -> FIRST, (_, _, _) -> {});
        store.write(meta(5, 0, 1), List.of(put("k", Record.of(root, new Revision(1, 1), 0, 100))));

        assertThat(store.expired(5, 0, 100, 10).due()).containsExactly(new Due(Space.KEYS, key("k"), 100, FIRST, 100));
    }
}
