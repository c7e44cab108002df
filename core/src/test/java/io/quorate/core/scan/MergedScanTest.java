package io.quorate.core.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Consistency;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.ScanDetail;
import io.quorate.api.ScanOutcome;
import io.quorate.api.ScanRequest;
import io.quorate.api.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MergedScanTest {
    private static final ReadOutcome.Served SERVED =
            new ReadOutcome.Served("w1", "leader", Consistency.LINEARIZABLE, new Revision(1, 1));

    private final List<TreeSet<Bytes>> partitions = new ArrayList<>();
    private int valueBytes = 1;
    private int requests;

    /** Whether a transaction changes all keys before each request. */
    private boolean isChanging;

    private void spread(int count, int keys, Random random) {
        for (int i = 0; i < count; i++) {
            partitions.add(new TreeSet<>());
        }
        for (int i = 0; i < keys; i++) {
            partitions.get(random.nextInt(count)).add(Bytes.utf8("k%05d".formatted(i)));
        }
    }

    private ScanOutcome reply(ScanRequest request) {
        requests++;
        List<Bytes> wanted = partitions.get(request.partition()).tailSet(request.start(), true).stream()
                .filter(key -> key.startsWith(request.prefix()))
                .toList();
        int most = request.detail() == ScanDetail.VALUES ? Math.max(1, request.maxBytes() / valueBytes) : 10_000;
        List<Bytes> page = wanted.subList(0, Math.min(wanted.size(), Math.min(most, request.limit())));
        Optional<Bytes> next = page.size() == wanted.size() ? Optional.empty() : Optional.of(wanted.get(page.size()));
        List<KeyedRecord> records = page.stream().map(this::record).toList();
        boolean count = request.detail() == ScanDetail.COUNT;
        return new ScanOutcome.Page(
                count ? List.of() : records,
                records.size(),
                next,
                new ReadOutcome.Served("w1", "leader", Consistency.LINEARIZABLE, revision()));
    }

    private Revision revision() {
        return new Revision(1, isChanging ? requests : 1);
    }

    private KeyedRecord record(Bytes key) {
        Value value = Value.json("v".repeat(valueBytes));
        return new KeyedRecord(key, Record.of(value, revision(), 0, Record.NEVER));
    }

    /** Replies to requests in random order until the scan finishes. */
    private void run(PartitionScans scan, Random random) {
        List<ScanRequest> open = new ArrayList<>(scan.nextRequests());
        while (!scan.isFinished()) {
            assertThat(open).as("pending requests").isNotEmpty();
            assertThat(open.size()).isLessThanOrEqualTo(MergedScan.MAX_IN_FLIGHT);
            ScanRequest request = open.remove(random.nextInt(open.size()));
            scan.onReply(request.partition(), reply(request));
            if (scan instanceof MergedScan merged) {
                assertThat(merged.bufferedBytes()).isLessThan(18L << 20);
            }
            open.addAll(scan.nextRequests());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void consecutivePagesReturnAllKeysInOrder(long seed) {
        Random random = new Random(seed + Long.getLong("quorate.seed", 0));
        spread(1 << random.nextInt(6), 700, random);
        String prefix = List.of("", "k", "k001", "x").get(random.nextInt(4));
        int limit = 1 + random.nextInt(300);
        List<Bytes> found = new ArrayList<>();
        Optional<Bytes> from = Optional.of(Bytes.EMPTY);
        while (from.isPresent()) {
            MergedScan scan = new MergedScan(
                    new Partitioning(partitions.size()), Bytes.utf8(prefix), from.get(), limit, ScanDetail.KEYS);
            run(scan, random);
            assertThat(scan.records().size()).isLessThanOrEqualTo(limit);
            scan.records().forEach(each -> found.add(each.key()));
            from = scan.next();
        }
        assertThat(found).isEqualTo(all(prefix));

        CountScan count = new CountScan(new Partitioning(partitions.size()), Bytes.utf8(prefix));
        run(count, random);
        assertThat(count.count()).isEqualTo(found.size());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void eachGroupAppearsOnceWithoutItsKeysBeingRead(long seed) {
        Random random = new Random(seed + Long.getLong("quorate.seed", 0));
        spread(4, 0, random);
        for (int i = 0; i < 6_000; i++) {
            String key = i < 6
                    ? List.of("p:", "p:a", "p:a;", "p:b0", "p:c/", "q:").get(i)
                    : "p:" + "ab".charAt(i % 2) + ":/".charAt(i % 2) + i;
            partitions.get(random.nextInt(4)).add(Bytes.utf8(key));
        }
        Delimiters delimiters = new Delimiters(":/");
        Bytes prefix = Bytes.utf8("p:");
        List<String> rows = new ArrayList<>();
        for (Optional<Bytes> from = Optional.of(Bytes.EMPTY); from.isPresent(); ) {
            MergedScan scan = new MergedScan(
                    new Partitioning(4), prefix, from.get(), (int) seed, ScanDetail.KEYS, delimiters, page -> page);
            run(scan, random);
            scan.records()
                    .forEach(each -> rows.add(delimiters
                            .group(prefix, each.key())
                            .orElse(each.key())
                            .toString()));
            from = scan.next();
        }

        assertThat(rows).containsExactly("p:", "p:a", "p:a:", "p:a;", "p:b/", "p:b0", "p:c/");
        assertThat(requests).isLessThan(50);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, 700, 3",
        "8, 1, 700, 3",
        "64, 1, 700, 3",
        "1, 20000, 300, 6",
        "32, 20000, 300, 6",
        "64, 600000, 70, 70"
    })
    void aPageShowsOneStateOfEachPartition(int count, int bytes, int keys, int maxPages) {
        Random random = new Random(count);
        isChanging = true;
        valueBytes = bytes;
        spread(count, keys / 2, random);
        IntStream.range(0, keys / 2).forEach(i -> partitions.get(i % 2 % count).add(Bytes.utf8("k%05dx".formatted(i))));
        List<List<KeyedRecord>> pages = new ArrayList<>();
        for (Optional<Bytes> from = Optional.of(Bytes.EMPTY); from.isPresent(); ) {
            MergedScan scan = new MergedScan(new Partitioning(count), Bytes.EMPTY, from.get(), 300, ScanDetail.VALUES);
            run(scan, random);
            pages.add(scan.records());
            from = scan.next();
            for (TreeSet<Bytes> partition : partitions) {
                assertThat(scan.records().stream()
                                .filter(each -> partition.contains(each.key()))
                                .map(each -> each.record().revision())
                                .distinct())
                        .hasSizeLessThan(2);
            }
        }

        assertThat(pages.stream().flatMap(List::stream).map(KeyedRecord::key)).isEqualTo(all(""));
        assertThat(pages.size()).isLessThanOrEqualTo(maxPages);
    }

    private List<Bytes> all(String prefix) {
        TreeSet<Bytes> all = new TreeSet<>();
        partitions.forEach(all::addAll);
        return all.stream().filter(key -> key.startsWith(Bytes.utf8(prefix))).toList();
    }

    @Test
    void aPrefixWithAWholeHashTagAsksOnePartition() {
        Bytes prefix = Bytes.utf8("{user}:");
        int partition = new Partitioning(64).of(Bytes.utf8("{user}:1"));

        assertThat(new MergedScan(new Partitioning(64), prefix, Bytes.EMPTY, 10, ScanDetail.KEYS).nextRequests())
                .map(ScanRequest::partition)
                .containsExactly(partition);
        assertThat(new CountScan(new Partitioning(64), prefix).nextRequests())
                .map(ScanRequest::partition)
                .containsExactly(partition);
        assertThat(new CountScan(new Partitioning(64), Bytes.utf8("{user")).nextRequests())
                .hasSize(MergedScan.MAX_IN_FLIGHT);
    }

    @Test
    void aPageEndsAtItsByteLimit() {
        valueBytes = 1 << 20;
        spread(4, 20, new Random(1));
        MergedScan scan = new MergedScan(new Partitioning(4), Bytes.EMPTY, Bytes.EMPTY, 1_000, ScanDetail.VALUES);

        run(scan, new Random(1));

        assertThat(scan.records()).hasSize(4);
        assertThat(scan.next()).contains(Bytes.utf8("k00003").successor());
    }

    @Test
    void bufferingOfLargeValuesIsLimited() {
        valueBytes = 1 << 20;
        spread(64, 60, new Random(2));
        List<Bytes> found = new ArrayList<>();
        Optional<Bytes> from = Optional.of(Bytes.EMPTY);
        int pages = 0;
        while (from.isPresent()) {
            MergedScan scan = new MergedScan(new Partitioning(64), Bytes.EMPTY, from.get(), 100, ScanDetail.VALUES);
            run(scan, new Random(3));
            scan.records().forEach(each -> found.add(each.key()));
            from = scan.next();
            pages++;
        }
        assertThat(found).isEqualTo(all(""));
        assertThat(pages).isGreaterThan(10);
    }

    @Test
    void keysEmittedBeforeAFailureFormAValidPage() {
        spread(2, 200, new Random(1));
        MergedScan scan = new MergedScan(new Partitioning(2), Bytes.EMPTY, Bytes.EMPTY, 100, ScanDetail.KEYS);
        ScanOutcome.NotServed lost = new ScanOutcome.NotServed(Problem.NO_LEADER, "nobody leads");

        List<ScanRequest> first = scan.nextRequests();
        scan.onReply(0, reply(first.get(0)));
        scan.onReply(
                1,
                new ScanOutcome.Page(List.of(record(Bytes.utf8("k00000"))), 1, Optional.of(Bytes.utf8("k")), SERVED));
        ScanRequest more = scan.nextRequests().getFirst();
        scan.onReply(more.partition(), lost);

        assertThat(scan.isFinished()).isTrue();
        assertThat(scan.failure()).contains(lost);
        assertThat(scan.records()).isNotEmpty();
        assertThat(scan.next()).contains(scan.records().getLast().key().successor());
    }

    @Test
    void noRequestIsMadeAfterAFailure() {
        spread(64, 10, new Random(1));
        CountScan scan = new CountScan(new Partitioning(64), Bytes.EMPTY);
        scan.nextRequests();
        scan.onReply(3, new ScanOutcome.NotServed(Problem.NO_QUORUM, "no quorum"));

        assertThat(scan.isFinished()).isTrue();
        assertThat(scan.nextRequests()).isEmpty();
    }

    @Test
    void theCursorAfterALongKeyEndsWhereTheNextKeyDiffers() {
        Random random = new Random(1);
        spread(4, 0, random);
        List<Bytes> keys = IntStream.range(100, 140)
                .mapToObj(number -> Bytes.utf8(number + "k".repeat(10_000)))
                .toList();
        keys.forEach(key -> partitions.get(random.nextInt(4)).add(key));
        List<Bytes> found = new ArrayList<>();
        for (Optional<Bytes> from = Optional.of(Bytes.EMPTY); from.isPresent(); ) {
            assertThat(from.get().length()).isLessThanOrEqualTo(3);
            MergedScan scan = new MergedScan(new Partitioning(4), Bytes.EMPTY, from.get(), 3, ScanDetail.KEYS);
            run(scan, random);
            scan.records().forEach(each -> found.add(each.key()));
            from = scan.next();
        }
        assertThat(found).isEqualTo(keys);
    }
}
