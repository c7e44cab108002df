package io.quorate.storage.store.json;

import static io.quorate.storage.store.StoreSamples.content;
import static io.quorate.storage.store.StoreSamples.key;
import static io.quorate.storage.store.StoreSamples.meta;
import static io.quorate.storage.store.StoreSamples.put;
import static io.quorate.storage.store.StoreSamples.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.core.port.SnapshotSink;
import io.quorate.platform.files.DurableFiles;
import io.quorate.storage.store.StoreSamples;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot install is atomic: after a crash at any step, a restart finds either the old state or the new one. */
class JsonInstallTest {
    private static final int FILES = 5;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private final NavigableMap<Bytes, Record> before = new TreeMap<>();
    private final NavigableMap<Bytes, Record> after = new TreeMap<>();

    /** Creates a store with a fully staged snapshot. */
    private JsonLayout staged(String name) throws Exception {
        JsonLayout layout = JsonLayout.in(directory.resolve(name));
        before.put(key("gone"), record(1, "old"));
        before.put(key("k0"), record(1, "old"));
        for (int i = 0; i < FILES; i++) {
            after.put(key("k" + i), record(8, "new"));
        }
        try (JsonStore store = JsonStore.open(layout.root())) {
            store.write(meta(5, 0, 1), List.of(put("gone", record(1, "old")), put("k0", record(1, "old"))));
            store.sync();
            SnapshotSink sink = store.stageSnapshot(5);
            StoreSamples.chunks(after).forEach(sink::add);
        }
        return layout;
    }

    private static void check(JsonLayout layout, Map<Bytes, Record> content, int generation) throws Exception {
        try (JsonStore store = JsonStore.open(layout.root())) {
            assertThat(content(store, 5)).isEqualTo(content);
            assertThat(store.replicas())
                    .containsOnlyKeys(5)
                    .containsEntry(5, generation == 0 ? meta(5, 0, 1) : meta(5, 1, 9));
        }
        for (Path left : List.of(layout.staged(), layout.installing(), layout.temporary())) {
            assertThat(left).isEmptyDirectory();
        }
        assertThat(Files.exists(layout.root().resolve("gone"))).isEqualTo(generation == 0);
    }

    private static JsonInstall decide(JsonLayout layout) throws Exception {
        return JsonInstall.commit(layout, DurableFiles.list(layout.staged()).getFirst(), meta(5, 1, 9));
    }

    @Test
    void aCrashBeforeTheCommitKeepsTheOldState() throws Exception {
        check(staged("store"), before, 0);
    }

    @Test
    void aCrashAtAnyPointAfterTheCommitCompletesTheInstall() throws Exception {
        for (int moved = 0; moved <= FILES; moved++) {
            JsonLayout layout = staged("store" + moved);
            decide(layout);
            for (int i = 0; i < moved; i++) {
                DurableFiles.move(
                        layout.installing(5).resolve("k" + i), layout.root().resolve("k" + i));
            }
            check(layout, after, 1);
        }
    }

    @Test
    void aCrashAfterTheJournalsAreMovedCompletesTheInstall() throws Exception {
        JsonLayout layout = staged("store");
        decide(layout);
        for (int i = 0; i < FILES; i++) {
            DurableFiles.move(
                    layout.installing(5).resolve("k" + i), layout.root().resolve("k" + i));
        }
        Files.delete(layout.root().resolve("gone"));
        DurableFiles.move(
                layout.installing(5).resolve(JsonInstall.KEYS),
                layout.journals().resolve("5"));
        DurableFiles.move(
                layout.installing(5).resolve(JsonInstall.IDEMPOTENCY),
                layout.idempotency().resolve("5"));
        check(layout, after, 1);
    }

    @Test
    void anInstallCommittedByAnEarlierReleaseIsCompleted() throws Exception {
        JsonLayout layout = staged("store");
        decide(layout);
        Files.delete(layout.installing(5).resolve(JsonInstall.IDEMPOTENCY));
        check(layout, after, 1);
    }

    @Test
    void anInstallDirectoryWithoutAMetaIsRemoved() throws Exception {
        JsonLayout layout = staged("store");
        decide(layout).finish();
        Files.createDirectory(layout.installing(5));
        check(layout, after, 1);
    }
}
