package io.quorate.server.store.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.quorate.api.Bytes;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.Space;
import io.quorate.core.port.StoredChange;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CachedReplicaTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final String MISS = "miss";

    private final RecordCache cache = new RecordCache(16 << 20);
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
        replica.write(List.of(), () -> {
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
                .allMatch(page -> replica.peek(Space.PAGES, Bytes.utf8("0:" + page), () -> null) != null);
    }

    private void dropPages(String prefix) {
        replica.dropPages(new KeyRanges(List.of(Bytes.utf8(prefix), Bytes.utf8(prefix + "~"))));
    }

    private void write(String record, Supplier<Boolean> store) {
        replica.write(List.of(new StoredChange(Space.KEYS, Bytes.utf8("k" + record), KEY.length())), store);
    }

    private static @Nullable String cached(CachedReplica of, Space space) {
        byte[] record = of.peek(space, KEY, () -> bytes(MISS));
        return record == null ? null : new String(record, StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
