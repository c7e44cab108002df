package io.quorate.storage.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.core.log.PageKeys;
import io.quorate.core.port.RecordChunk;
import io.quorate.storage.store.StoreSamples;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageReadAheadTest {
    private static final int PAGES = 40 * PageReadAhead.GROUP_PAGES;

    private final NavigableMap<Bytes, Record> stored = new TreeMap<>();
    private final PageReadAhead pages = new PageReadAhead(this::pointRead, this::rangeRead);
    private int pointReads;
    private int loadedPages;

    private Optional<Record> pointRead(Bytes key) {
        pointReads++;
        return Optional.ofNullable(stored.get(key));
    }

    private RecordChunk rangeRead(Bytes prefix, int limit) {
        RecordChunk chunk = RecordChunk.of(
                prefix,
                stored.tailMap(prefix).entrySet().stream()
                        .limit(limit)
                        .map(each -> new KeyedRecord(each.getKey(), each.getValue()))
                        .toList());
        loadedPages += chunk.records().size();
        return chunk;
    }

    private List<Bytes> store(int pageBytes) {
        Record page = StoreSamples.record(1, "x".repeat(pageBytes));
        for (int number = 0; number < PAGES; number++) {
            stored.put(PageKeys.page(StoreSamples.pagesId("", 1), number), page.withTimes(number, Record.NEVER));
        }
        return new ArrayList<>(stored.keySet());
    }

    private void walk(String order, int pageBytes) {
        List<Bytes> keys = order.equals("descending") ? store(pageBytes).reversed() : store(pageBytes);
        if (order.equals("random")) {
            Collections.shuffle(keys, new Random(1));
        }
        assertThat(keys.stream().filter(key -> !pages.read(key).orElseThrow().equals(stored.get(key))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ascending", "descending", "random"})
    void aWalkLoadsEachPageOnceWithFewPointReads(String order) {
        walk(order, 512);

        assertThat(pointReads).isLessThan(PAGES / (order.equals("random") ? 10 : 50));
        assertThat(loadedPages).isLessThanOrEqualTo(PAGES);
    }

    /** The two trees of a sorted set share their numbers, and a reader takes one level of one tree at a time. */
    @Test
    void aSparseLevelIsReadByPointsAndTheLeavesAfterItByRanges() {
        List<Bytes> keys = store(2_000);

        IntStream.range(0, PAGES / 32).forEach(index -> pages.read(keys.get(32 * index)));
        assertThat(loadedPages).isZero();

        pointReads = 0;
        IntStream.range(0, PAGES / 2).forEach(index -> pages.read(keys.get(2 * index + 1)));
        assertThat(pointReads).isLessThan(PAGES / 50);
    }

    @Test
    void anOrderedWalkMayExceedTheMemory() {
        walk("descending", 16_000);

        assertThat(pointReads).isLessThan(PAGES / 50);
        assertThat(loadedPages).isLessThanOrEqualTo(PAGES);
    }

    @Test
    void aRandomWalkThatExceedsTheMemoryReturnsToPointReads() {
        walk("random", 16_000);

        assertThat(pointReads).isGreaterThan(PAGES / 2);
        assertThat(loadedPages).isLessThan(4 * PAGES);
    }
}
