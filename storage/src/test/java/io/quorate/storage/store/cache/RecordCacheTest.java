package io.quorate.storage.store.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.log.Space;
import io.quorate.storage.store.rocksdb.Rocks;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecordCacheTest {
    private static final long MIB = 1 << 20;

    private final RecordCache cache = new RecordCache(4 * MIB, 64 * MIB);
    private final CachedReplica replica = new CachedReplica(cache, new KeyFilterTest.Keys());

    @Test
    void itBorrowsSpareMemoryAndReturnsAllButTheGuaranteedSize() throws InterruptedException {
        AtomicLong unusedByOthers = new AtomicLong(100 * MIB);
        Thread borrower = Thread.ofPlatform()
                .start(() ->
                        cache.borrow(() -> unusedByOthers.get() - cache.usage().bytes()));
        try {
            Rocks.await(() -> cache.usage().limitBytes() == 64 * MIB);
            assertThat(cachedAfterReading(40_000)).isEqualTo(40_000);

            unusedByOthers.set(30 * MIB);
            Rocks.await(() -> cache.usage().bytes() <= 30 * MIB);
            assertThat(cached(40_000)).isBetween(25_000L, 31_000L);

            unusedByOthers.set(0);
            // The shards shrink one after another, and discard their records as they do.
            Rocks.await(() -> cache.usage().bytes() <= 4 * MIB && cachedAfterReading(2_000) == 2_000);
            assertThat(cache.usage().limitBytes()).isEqualTo(4 * MIB);
        } finally {
            borrower.interrupt();
            borrower.join();
        }
    }

    private long cachedAfterReading(int keys) {
        IntStream.range(0, keys).forEach(key -> replica.read(Space.KEYS, Bytes.utf8("k" + key), () -> new byte[1_000]));
        return cached(keys);
    }

    private long cached(int keys) {
        return IntStream.range(0, keys)
                .filter(key ->
                        !CachedReplica.isUnknown(replica.read(Space.KEYS, Bytes.utf8("k" + key), () -> new byte[0])))
                .count();
    }
}
