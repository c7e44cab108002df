package io.quorate.storage.store;

import static io.quorate.storage.store.StoreSamples.delete;
import static io.quorate.storage.store.StoreSamples.deletePage;
import static io.quorate.storage.store.StoreSamples.deleted;
import static io.quorate.storage.store.StoreSamples.install;
import static io.quorate.storage.store.StoreSamples.key;
import static io.quorate.storage.store.StoreSamples.meta;
import static io.quorate.storage.store.StoreSamples.pages;
import static io.quorate.storage.store.StoreSamples.pagesId;
import static io.quorate.storage.store.StoreSamples.put;
import static io.quorate.storage.store.StoreSamples.record;
import static io.quorate.storage.store.StoreSamples.remember;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.PageKeys;
import io.quorate.core.log.Space;
import io.quorate.core.port.RecordChunk;
import io.quorate.core.port.StoreView;
import io.quorate.core.port.StoredChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The contract of every store for views and for scans of a prefix. */
abstract class ViewContract extends PageContract {
    private static final Bytes ID = pagesId("", 1);

    @Test
    void aViewKeepsItsStateWhateverHappensToTheReplica() {
        List<StoredChange> keys = List.of(put("a", record(1, "one")), put("b", record(1, "two")));
        List<StoredChange> pages = pages(ID, 300);
        store.write(meta(5, 0, 1), keys);
        store.write(meta(5, 0, 2), pages);
        store.write(meta(5, 0, 3, 1), List.of(remember("i", record(1, "three"))));
        List<Runnable> steps = List.of(
                () -> store.write(
                        meta(5, 0, 4, 1), List.of(put("a", record(4, "new")), delete("b"), put("c", record(4, "new")))),
                () -> store.write(meta(5, 0, 5, 1), pages(ID, 301)),
                () -> store.write(meta(5, 0, 6, 1), List.of(deletePage(ID))),
                () -> store.write(meta(5, 0, 7, 1), KeyRanges.ALL, List.of()),
                () -> install(store, meta(5, 1, 9), Map.of(key("c"), record(8, "installed"))),
                () -> store.write(deleted(5, 1, 9), List.of()));
        store.sync();

        try (StoreView view = store.openView(5)) {
            for (Runnable step : steps) {
                step.run();
                store.sync();
                // This caches the new state.
                keys.forEach(each -> store.read(5, Space.KEYS, each.key()));

                keys.forEach(
                        each -> assertThat(view.read(Space.KEYS, each.key())).isEqualTo(each.record()));
                pages.forEach(
                        each -> assertThat(view.read(Space.PAGES, each.key())).isEqualTo(each.record()));
                assertThat(view.read(Space.SYSTEM, key("i"))).contains(record(1, "three"));
                assertThat(view.read(Space.KEYS, key("c"))).isEmpty();
                assertThat(view.read(Space.PAGES, PageKeys.page(ID, 300))).isEmpty();
                assertThat(view.recordsFrom(Bytes.EMPTY, 9))
                        .map(KeyedRecord::key)
                        .containsExactly(key("a"), key("b"));
            }
        }
    }

    @Test
    void theViewOfAMissingOrDroppedReplicaStaysEmpty() {
        store.write(meta(5, 0, 1), List.of(put("a", record(1, "one"))));
        store.write(deleted(5, 0, 9), List.of());
        for (int partition : List.of(5, 6)) {
            try (StoreView view = store.openView(partition)) {
                store.write(meta(partition, 1, 1), List.of(put("a", record(1, "two"))));

                assertThat(view.read(Space.KEYS, key("a"))).isEmpty();
                assertThat(view.recordsFrom(Bytes.EMPTY, 1)).isEmpty();
            }
        }
    }

    @Test
    void aClosedViewRejectsReads() {
        StoreView view = store.openView(5);
        view.close();
        view.close();

        assertThatIllegalStateException().isThrownBy(() -> view.read(Space.PAGES, PageKeys.page(ID, 1)));
        assertThatIllegalStateException().isThrownBy(() -> view.recordsFrom(Bytes.EMPTY, 1));
    }

    @Test
    void aScanEndsWithItsPrefix() {
        Bytes prefix = Bytes.wrap(new byte[] {'a', -1});
        List<Bytes> keys = List.of(key("a"), prefix, prefix.successor(), key("b"));
        store.write(
                meta(5, 0, 1),
                keys.stream()
                        .map(key -> new StoredChange(Space.KEYS, key, Optional.of(record(1, "v"))))
                        .toList());

        RecordChunk first = store.scan(5, prefix, prefix, 1);
        RecordChunk rest = store.scan(5, prefix, first.next().orElseThrow(), 9);

        assertThat(first.records()).map(KeyedRecord::key).containsExactly(prefix);
        assertThat(rest.records()).map(KeyedRecord::key).containsExactly(prefix.successor());
        assertThat(rest.next()).isEmpty();
    }
}
