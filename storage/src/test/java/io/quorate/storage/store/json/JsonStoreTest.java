package io.quorate.storage.store.json;

import static io.quorate.storage.store.StoreSamples.content;
import static io.quorate.storage.store.StoreSamples.delete;
import static io.quorate.storage.store.StoreSamples.deleted;
import static io.quorate.storage.store.StoreSamples.expiring;
import static io.quorate.storage.store.StoreSamples.install;
import static io.quorate.storage.store.StoreSamples.key;
import static io.quorate.storage.store.StoreSamples.meta;
import static io.quorate.storage.store.StoreSamples.put;
import static io.quorate.storage.store.StoreSamples.record;
import static io.quorate.storage.store.StoreSamples.remember;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.log.Space;
import io.quorate.core.port.CorruptionException;
import io.quorate.core.port.Expiries;
import io.quorate.core.port.Expiries.Due;
import io.quorate.core.port.SnapshotSink;
import io.quorate.core.port.SnapshotSource;
import io.quorate.core.port.StoredChange;
import io.quorate.storage.store.SpaceKey;
import io.quorate.storage.store.StoreOpenException;
import io.quorate.storage.store.StoreSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The visible files of a JSON store, and the effects of editing them. */
@SuppressWarnings("NullAway.Init")
class JsonStoreTest {
    /** The version 1 meta record of partition 5 at index 1. */
    private static final String REPLICA_V1 = "01" + "00000005" + "00000000" + "00000000" + "01" + "0000000000000003"
            + "0000000000000002" + "0000000000000001" + "0000018bcfe56801" + "1f26e7aa";

    @TempDir
    Path root;

    private JsonStore store;

    @BeforeEach
    void open() throws Exception {
        store = JsonStore.open(root);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void reopen() throws Exception {
        store.close();
        store = JsonStore.open(root);
    }

    private String file(String name) throws IOException {
        return Files.readString(root.resolve(name));
    }

    @Test
    void aKeyFileContainsItsRecord() throws Exception {
        Record plain = Record.of(Value.json("hello"), Revision.NONE, 0, Record.NEVER);
        Record full = Record.of(
                        Value.raw(Bytes.wrap(new byte[] {-1, 0}), "image/png"),
                        new Revision(3, 17),
                        1_700_000_000_123L,
                        1_700_000_060_000L)
                .withOrigin("other");
        store.write(meta(5, 0, 1), List.of(put("mykey", plain), put("a/b c%", record(17, "\"ü\"")), put("x", full)));

        assertThat(file("mykey")).isEqualTo("{\"value\": \"hello\"}\n");
        assertThat(file("a%2Fb%20c%25"))
                .isEqualTo("{\"value\": \"\\\"ü\\\"\", \"revision\": \"1-17\","
                        + " \"modified\": \"2023-11-14T22:13:20.017Z\"}\n");
        assertThat(file("x"))
                .isEqualTo("{\"valueBase64\": \"/wA=\", \"revision\": \"3-17\", \"contentType\": \"image/png\","
                        + " \"modified\": \"2023-11-14T22:13:20.123Z\", \"expires\": \"2023-11-14T22:14:20Z\","
                        + " \"origin\": \"other\"}\n");
    }

    @Test
    void aKeyThatCannotBeAFileNameIsHashed() throws Exception {
        store.write(meta(5, 0, 1), List.of(put(".hidden", record(1, "one")), put("pid", record(1, "two"))));

        assertThat(file(".sha256-1692419006a88aab3372cf255367e2ccbc605066a5130dbeee69cb823d803eb5"))
                .contains("\"key\": \".hidden\"");
        assertThat(root.resolve("pid")).doesNotExist();
        assertThat(content(store, 5)).containsOnlyKeys(key(".hidden"), key("pid"));
    }

    @Test
    void aCorruptFileIsReportedAsDamageNotAsAbsent() throws Exception {
        store.write(meta(5, 0, 2), List.of(put("a", record(1, "one")), put("b", record(2, "two"))));
        long digest = store.digest(5);
        for (String corruption :
                List.of("", "{", "[]", "{\"value\": 1}", "{\"value\": \"one\"} x", "{\"no\": \"value\"}")) {
            Files.writeString(root.resolve("a"), corruption);
            assertCorrupted(() -> store.read(5, Space.KEYS, key("a")));
            assertCorrupted(() -> store.digest(5));
            assertCorrupted(() -> store.recordsFrom(5, key("a"), 10));
        }
        assertThat(store.read(5, Space.KEYS, key("b"))).contains(record(2, "two"));

        store.write(meta(5, 0, 3), List.of(put("a", record(1, "one"))));
        assertThat(store.digest(5)).isEqualTo(digest);
    }

    @Test
    void theDigestReflectsValueChangesButNotWhitespace() throws Exception {
        store.write(meta(5, 0, 1), List.of(put("a", record(1, "one"))));
        long digest = store.digest(5);
        Files.writeString(root.resolve("a"), file("a").replace(": ", " :\n "));
        assertThat(store.digest(5)).isEqualTo(digest);

        Files.writeString(root.resolve("a"), file("a").replace("one", "two"));
        assertThat(store.read(5, Space.KEYS, key("a")).orElseThrow().value()).isEqualTo(Value.json("two"));
        assertThat(store.digest(5)).isNotEqualTo(digest);
    }

    private static void assertCorrupted(ThrowingCallable reading) {
        assertThatExceptionOfType(CorruptionException.class)
                .isThrownBy(reading)
                .returns(5, CorruptionException::partition);
    }

    @Test
    void aDeletedFileIsDetectedEvenAfterARestart() throws Exception {
        store.write(meta(5, 0, 2), List.of(put("a", record(1, "one")), put("b", record(2, "two"))));
        store.sync();
        long digest = store.digest(5);
        Files.delete(root.resolve("a"));

        assertCorrupted(() -> store.digest(5));
        reopen();
        assertCorrupted(() -> store.read(5, Space.KEYS, key("a")));
        assertCorrupted(() -> store.digest(5));
        assertCorrupted(() -> store.openSnapshot(5));

        install(store, meta(5, 1, 2), Map.of(key("a"), record(1, "one"), key("b"), record(2, "two")));
        assertThat(store.digest(5)).isEqualTo(digest);
    }

    @Test
    void aSnapshotFailsOnACorruptRecord() throws Exception {
        store.write(meta(5, 0, 2), List.of(put("a", record(1, "one")), put("b", record(2, "two"))));
        Files.writeString(root.resolve("b"), "{}");

        try (SnapshotSource source = store.openSnapshot(5)) {
            assertCorrupted(() -> source.next(10_000));
        }
    }

    @Test
    void unrelatedFilesAreUntouched() throws Exception {
        Files.writeString(root.resolve("README"), "mine");
        Files.writeString(root.resolve("theirs"), "{\"value\": \"theirs\"}");
        Files.createDirectory(root.resolve("folder"));
        store.write(meta(5, 0, 1), List.of(put("a", record(1, "one")), delete("README")));
        install(store, meta(5, 1, 2), Map.of());
        store.write(deleted(5, 1, 8), List.of());
        reopen();

        assertThat(file("README")).isEqualTo("mine");
        assertThat(file("theirs")).isEqualTo("{\"value\": \"theirs\"}");
        assertThat(root.resolve("folder")).isDirectory();
        assertThat(root.resolve("a")).doesNotExist();
        assertThat(content(store, 5)).isEmpty();
    }

    @Test
    void snapshotViewsAreRemovedOnCloseAndAtStartup() throws Exception {
        store.write(meta(5, 0, 1), List.of(put("a", record(1, "one"))));
        Path views = root.resolve(".quorate/views");
        try (SnapshotSource _ = store.openSnapshot(5)) {
            assertThat(views).isNotEmptyDirectory();
        }
        assertThat(views).isEmptyDirectory();
        store.openSnapshot(5);
        reopen();
        assertThat(views).isEmptyDirectory();
    }

    @Test
    void aNewerFormatAndCorruptMetadataAreRejected() throws Exception {
        store.write(meta(5, 0, 1), List.of(put("a", record(1, "one"))));
        store.sync();
        store.close();
        Path format = root.resolve(".quorate/store.format");
        byte[] good = Files.readAllBytes(format);
        Files.write(format, new byte[] {3});
        assertThatExceptionOfType(StoreOpenException.class)
                .isThrownBy(() -> JsonStore.open(root))
                .withMessageContaining("has format 3, but this release reads up to format 2");
        Files.delete(format);
        assertThatExceptionOfType(StoreOpenException.class)
                .isThrownBy(() -> JsonStore.open(root))
                .withMessageContaining("the format record is missing");
        Files.write(format, good);

        Path replica = root.resolve(".quorate/replicas/5");
        byte[] meta = Files.readAllBytes(replica);
        meta[20] ^= 1;
        Files.write(replica, meta);
        assertThatExceptionOfType(StoreOpenException.class)
                .isThrownBy(() -> JsonStore.open(root))
                .withMessageContaining("corrupt: invalid replica meta record");
        meta[20] ^= 1;
        Files.write(replica, meta);
        store = JsonStore.open(root);
        assertThat(store.read(5, Space.KEYS, key("a"))).contains(record(1, "one"));
    }

    @Test
    void aDirectoryWithoutIdempotencyJournalsOpens() throws Exception {
        Record expiring = expiring(1, "one", 100);
        store.write(meta(5, 0, 1), List.of(put("a", expiring), put("b", record(1, "two"))));
        store.sync();
        store.close();
        Files.delete(root.resolve(".quorate/remembered"));
        Files.write(root.resolve(".quorate/replicas/5"), HexFormat.of().parseHex(REPLICA_V1));

        store = JsonStore.open(root);
        assertThat(store.replicas()).isEqualTo(Map.of(5, meta(5, 0, 1)));
        assertThat(content(store, 5)).isEqualTo(Map.of(key("a"), expiring, key("b"), record(1, "two")));
        assertThat(store.expired(5, 0, 100, 10))
                .isEqualTo(new Expiries(List.of(new Due(Space.KEYS, key("a"), 100)), Record.NEVER));
        store.write(meta(5, 0, 2, 1), List.of(remember("i", expiring)));
        store.sync();
        reopen();
        assertThat(store.read(5, Space.SYSTEM, key("i"))).contains(expiring);
        assertThat(store.expired(5, 0, 100, 10).due()).hasSize(2);
    }

    @Test
    void aFileThatIsUnreadableAtStartupDoesNotExpire() throws Exception {
        store.write(meta(5, 0, 1), List.of(put("a", expiring(1, "v", 100)), put("b", expiring(1, "v", 100))));
        store.sync();
        Files.writeString(root.resolve("a"), "damaged");
        reopen();

        assertThat(store.expired(5, 0, 100, 10))
                .isEqualTo(new Expiries(List.of(new Due(Space.KEYS, key("b"), 100)), Record.NEVER));
    }

    @Test
    void idempotencyRecordsHaveNoKeyFiles() throws Exception {
        store.write(meta(5, 0, 1, 1), List.of(put("a", record(1, "one")), remember("i", record(1, "done"))));
        assertThat(root.resolve("i")).doesNotExist();
        assertThat(root.resolve(".quorate/remembered/5")).isNotEmptyFile();

        store.write(deleted(5, 0, 8), List.of());
        assertThat(root.resolve(".quorate/remembered/5")).doesNotExist();
    }

    @Test
    void aSnapshotWithManyKeysIsInstalledCompletely() {
        NavigableMap<SpaceKey, Record> records = new TreeMap<>();
        for (int i = 0; i < 1_300; i++) {
            records.put(new SpaceKey(Space.KEYS, key("k" + i)), record(1, "v"));
            records.put(new SpaceKey(Space.SYSTEM, key("k" + i)), record(1, "v"));
        }
        SnapshotSink sink = store.stageSnapshot(5);
        StoreSamples.chunksOfAll(records).forEach(sink::add);
        sink.install(meta(5, 1, 9, 1_300));

        assertThat(StoreSamples.everything(store, 5)).isEqualTo(records);
    }

    @Test
    void aLargeValueIsReadBack() {
        Record large = record(1, "v".repeat(16 << 20));
        store.write(meta(5, 0, 1), List.of(new StoredChange(Space.KEYS, key("large"), Optional.of(large))));

        assertThat(store.read(5, Space.KEYS, key("large"))).contains(large);
    }
}
