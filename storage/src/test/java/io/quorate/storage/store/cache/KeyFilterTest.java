package io.quorate.storage.store.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyFilterTest {
    private static final int WORDS = 50_000;
    private static final int PROBES = 10_000;

    /** A store whose scan runs an action between reading some keys and returning them. */
    static final class Keys implements StoredKeys {
        private final NavigableSet<Bytes> all = new TreeSet<>();
        private Runnable duringScan = () -> {};
        private long bytes;

        @Override
        public long bytes() {
            return bytes;
        }

        @Override
        public List<Bytes> from(Bytes first) {
            List<Bytes> found = all.tailSet(first).stream().limit(1_000).toList();
            duringScan.run();
            return found;
        }
    }

    private final Keys stored = new Keys();
    private final Semaphore freeWords = new Semaphore(WORDS);
    private final KeyFilter filter = new KeyFilter(new KeyFilter.Shared(1, freeWords, Runnable::run), stored);

    @Test
    void itIsBuiltOnceMissesHaveCostAsMuchAsAScan() {
        write("old", 20_000);
        stored.bytes = 2L * KeyFilter.MISSES_PER_CHECK * KeyFilter.BYTES_PER_MISS;

        miss();
        assertThat(passedAbsentKeys()).isEqualTo(PROBES);

        miss();
        assertThat(passedAbsentKeys()).isLessThan(PROBES / 50);
        assertThat(stored.all).noneMatch(filter::excludes);

        // The next scan knows the number of keys, and needs only one layer.
        miss();
        miss();
        assertThat(passedAbsentKeys()).isLessThan(PROBES / 200);
        assertThat(stored.all).noneMatch(filter::excludes);
    }

    @Test
    void noKeyIsExcludedThatIsWrittenDuringOrAfterAScan() {
        write("old", 5_000);
        stored.duringScan = () -> {
            write("behind the scan " + stored.all.size(), 10);
            assertThat(stored.all).noneMatch(filter::excludes);
        };

        miss();
        write("later", 100);

        assertThat(stored.all).hasSizeGreaterThan(5_100).noneMatch(filter::excludes);
        assertThat(passedAbsentKeys()).isLessThan(PROBES / 100);
    }

    @Test
    void aFilterThatDeletedKeysHaveFilledIsReplaced() {
        miss();
        for (int round = 0; round < 60; round++) {
            write("job" + round, 1_000);
            stored.all.forEach(filter::deleted);
            stored.all.clear();
        }
        assertThat(passedAbsentKeys()).isGreaterThan(PROBES / 2);

        miss();

        assertThat(passedAbsentKeys()).isZero();
        assertThat(freeWords.availablePermits()).isEqualTo(WORDS - KeyFilter.MIN_WORDS);
    }

    @Test
    void itGrowsWithTheKeysUntilItsMemoryIsUsedUp() {
        miss();

        write("new", 3 * WORDS);
        assertThat(passedAbsentKeys()).isLessThan(PROBES / 30);
        write("more", 3 * WORDS);

        assertThat(stored.all).noneMatch(filter::excludes);
        filter.discard();
        assertHasNoFilter();
    }

    @Test
    void aFailedScanLeavesNoFilterUntilTheNextOne() {
        stored.duringScan = () -> {
            throw new IllegalStateException("unreadable");
        };
        miss();
        assertHasNoFilter();

        stored.duringScan = () -> {};
        miss();
        assertThat(passedAbsentKeys()).isZero();
    }

    @Test
    void aReplicaWithTooManyKeysHasNoFilter() {
        write("many", 3 * WORDS);

        miss();
        assertThat(stored.all).noneMatch(filter::excludes);
        miss();

        assertHasNoFilter();
    }

    @Test
    void aDiscardedReplicaReturnsItsMemory() {
        stored.duringScan = filter::discard;
        miss();
        stored.duringScan = () -> {};
        miss();

        assertHasNoFilter();
    }

    private void assertHasNoFilter() {
        assertThat(passedAbsentKeys()).isEqualTo(PROBES);
        assertThat(freeWords.availablePermits()).isEqualTo(WORDS);
    }

    private void write(String prefix, int count) {
        for (int n = 0; n < count; n++) {
            Bytes key = Bytes.utf8(prefix + ":" + n);
            stored.all.add(key);
            filter.add(key);
        }
    }

    private void miss() {
        IntStream.range(0, KeyFilter.MISSES_PER_CHECK).forEach(_ -> filter.missed());
    }

    private long passedAbsentKeys() {
        return IntStream.range(0, PROBES)
                .filter(n -> !filter.excludes(Bytes.utf8("absent:" + n)))
                .count();
    }
}
