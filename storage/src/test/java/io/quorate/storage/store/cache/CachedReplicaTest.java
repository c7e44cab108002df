package io.quorate.storage.store.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.port.Expiries.Due;
import io.quorate.core.port.StoredChange;
import io.quorate.core.wire.RecordCodecV1;
import io.quorate.storage.store.rocksdb.Rocks;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CachedReplicaTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final String MISS = "miss";
    private static final Bytes CONTENT = Bytes.utf8("v".repeat(1_000));

    private final RecordCache cache = new RecordCache(16 << 20, 16 << 20);
    private final CachedReplica replica = new CachedReplica(cache, new KeyFilterTest.Keys());

    @Test
    void writtenRecordsAndDeletionsAreCachedInTheirReplicaAndSpace() {
        write("new", () -> true);

        assertThat(cached(replica, Space.KEYS)).isEqualTo("new");
        assertThat(cached(replica, Space.PAGES)).isEqualTo(MISS);
        assertThat(cached(new CachedReplica(cache, new KeyFilterTest.Keys()), Space.KEYS))
                .isEqualTo(MISS);
        write("", () -> true);
        assertThat(cached(replica, Space.KEYS)).isNull();
    }

    @Test
    void aReaderEndsWithTheFirstWriteThatItDoesNotSkip() {
        replica.read(Space.PAGES, KEY, () -> bytes("page"));
        CachedReplica.Reader plain = replica.asOfNow(() -> true);
        CachedReplica.Reader skipping = replica.asOfNow(() -> true);
        skipping.skipNextWrite();

        write("one", () -> true);
        assertThat(plain.read(Space.PAGES, KEY)).isEmpty();
        assertThat(skipping.read(Space.PAGES, KEY)).isEqualTo(bytes("page"));

        write("two", () -> true);
        assertThat(skipping.read(Space.PAGES, KEY)).isEmpty();
    }

    @Test
    void aReadCachesWhatTheStoreKnows() {
        assertThat(replica.read(Space.KEYS, KEY, () -> new byte[0])).isEmpty();
        assertThat(cached(replica, Space.KEYS)).isEqualTo(MISS);

        replica.read(Space.KEYS, KEY, () -> bytes("stored"));
        assertThat(cached(replica, Space.KEYS)).isEqualTo("stored");
    }

    @Test
    void aReadThatAWriteOvertakesCachesNothing() {
        replica.read(Space.KEYS, KEY, () -> {
            write("new", () -> true);
            return bytes("old");
        });

        assertThat(cached(replica, Space.KEYS)).isEqualTo("new");
    }

    @Test
    void aReadDuringAWriteCachesNothing() {
        replica.write(List.of(), 0, () -> {
            replica.clear();
            replica.read(Space.KEYS, KEY, () -> bytes("cleared"));
            return true;
        });

        assertThat(cached(replica, Space.KEYS)).isEqualTo(MISS);
    }

    @Test
    void aFailedWriteLeavesNothingCached() {
        write("old", () -> true);

        assertThatIllegalStateException()
                .isThrownBy(() -> write("new", () -> {
                    throw new IllegalStateException();
                }));

        assertThat(cached(replica, Space.KEYS)).isEqualTo(MISS);
    }

    @Test
    void aDroppedPageStaysUncachedHoweverManyDropsFollow() {
        replica.read(Space.PAGES, KEY, () -> bytes("stored"));
        dropPages("k");

        for (int other = 0; other < 1_100; other++) {
            assertThat(cached(replica, Space.PAGES)).isEqualTo(MISS);
            dropPages(other + ":");
        }
    }

    @Test
    void newPagesTakeTheMemoryOfDroppedOnes() {
        for (int collection = 0; collection < 20; collection++) {
            for (int page = 0; page < 2_000; page++) {
                replica.read(Space.PAGES, Bytes.utf8(collection + ":" + page), () -> new byte[1_000]);
            }
            if (collection > 0) {
                dropPages(collection + ":");
            }
        }

        assertThat(IntStream.range(0, 2_000))
                .allMatch(page -> replica.metadata(Space.PAGES, Bytes.utf8("0:" + page), () -> null) != null);
    }

    @Test
    void aReplicaThatIsNotReadKeepsOnlyTheMetadataOfItsRecords() {
        Value hash = Value.raw(
                new BytePacker(0)
                        .varint(1)
                        .string(Bytes.utf8("an ID"))
                        .raw(CONTENT)
                        .toBytes(),
                "\0hash");
        for (Value value : List.of(Value.raw(CONTENT, "text/x-other"), hash)) {
            byte[] encoded = writeAt(0, 1, value);

            assertThat(replica.read(Space.KEYS, key(0), () -> new byte[0])).isEmpty();
            byte[] kept = Objects.requireNonNull(replica.metadata(Space.KEYS, key(0), () -> null));
            assertThat(kept).hasSameSizeAs(encoded).isNotEqualTo(encoded);
            assertThat(Due.of(Space.KEYS, KEY, RecordCodecV1.decode(Bytes.wrap(kept))))
                    .isEqualTo(Due.of(Space.KEYS, KEY, RecordCodecV1.decode(Bytes.wrap(encoded))));
        }
    }

    @Test
    void aReplicaKeepsWholeRecordsWhileItIsReadAndThenFreesTheirMemory() {
        assertThat(replica.startReading()).isTrue();
        assertThat(replica.startReading()).isFalse();
        byte[] encoded = writeAt(0, 8_000, Value.raw(CONTENT, ""));
        writeAt(CachedReplica.UNREAD_NANOS, 0, Value.raw(CONTENT, ""));
        assertThat(replica.read(Space.KEYS, key(7), () -> new byte[0])).isEqualTo(encoded);
        assertThat(cache.usage().bytes()).isGreaterThan(8_000_000);

        writeAt(CachedReplica.UNREAD_NANOS + 1, 8_000, Value.raw(CONTENT, ""));

        Rocks.await(() -> cache.usage().bytes() < 3_000_000);
        assertThat(IntStream.range(0, 8_000))
                .allMatch(key -> replica.metadata(Space.KEYS, key(key), () -> null) != null);
        assertThat(replica.startReading()).isTrue();
    }

    private byte[] writeAt(long nowNanos, int keys, Value value) {
        Bytes record = RecordCodecV1.encode(Record.of(value, new Revision(3, 400), 5_000, 60_000));
        replica.write(
                IntStream.range(0, keys)
                        .mapToObj(key -> new StoredChange(
                                Space.KEYS, BytePacker.join(List.of(key(key), record)), key(key).length()))
                        .toList(),
                nowNanos,
                () -> true);
        return record.toArray();
    }

    private static Bytes key(int number) {
        return Bytes.utf8("k" + number);
    }

    private void dropPages(String prefix) {
        replica.dropPages(new KeyRanges(List.of(Bytes.utf8(prefix), Bytes.utf8(prefix + "~"))));
    }

    private void write(String record, Supplier<Boolean> store) {
        replica.write(List.of(new StoredChange(Space.KEYS, Bytes.utf8("k" + record), KEY.length())), 0, store);
    }

    private static @Nullable String cached(CachedReplica of, Space space) {
        byte[] record = of.metadata(space, KEY, () -> bytes(MISS));
        return record == null ? null : new String(record, StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
