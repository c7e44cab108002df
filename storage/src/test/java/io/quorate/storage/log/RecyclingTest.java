package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.storage.log.disk.FaultyLogFiles;
import io.quorate.storage.log.disk.SegmentNames;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecyclingTest {
    private final FaultyLogFiles files = new FaultyLogFiles();
    private final LogHarness harness = new LogHarness(files);

    @Test
    void onlyFullyReleasedSegmentsAreRecycled() throws IOException {
        harness.openClean();
        write(1, 42);
        List<SegmentInfo> before = harness.log().segments();
        SegmentInfo third = before.get(2);

        harness.log().release(third.lastSequence());
        harness.maintain();
        assertThat(harness.log().segments()).isEqualTo(before.subList(2, before.size()));
        harness.log().release(third.lastSequence() + 1);
        harness.maintain();

        assertThat(harness.log().segments()).isEqualTo(before.subList(3, before.size()));
        assertThat(harness.openClean().firstSequence()).isEqualTo(third.lastSequence() + 1);
        assertThat(harness.read().firstKey()).isEqualTo(third.lastSequence() + 1);
    }

    @Test
    void theCurrentSegmentIsNeverRecycled() throws IOException {
        harness.openClean();
        write(1, 42);
        harness.log().release(Long.MAX_VALUE);
        harness.maintain();

        assertThat(harness.log().segments()).hasSize(1);
        assertThat(harness.openClean().lastSequence()).isEqualTo(42);
    }

    @Test
    void aSegmentIsRetainedUntilTwoBlocksFollowIt() throws IOException {
        harness.openClean();
        write(1, 5);
        while (harness.log().segments().getLast().firstSequence() < harness.durable()) {
            write((int) harness.durable() + 1, 1);
        }
        harness.log().release(Long.MAX_VALUE);
        harness.maintain();
        assertThat(harness.log().segments()).hasSize(2);

        write((int) harness.durable() + 1, 1);
        harness.maintain();

        assertThat(harness.log().segments()).hasSize(1);
    }

    @Test
    void recycledFilesNeverResurrectOldRecords() throws IOException {
        harness.openClean();
        for (int round = 0; round < 20; round++) {
            write(round * 10 + 1, 10);
            harness.log().release(harness.durable());
            harness.maintain();
            harness.openClean();
            harness.maintain();
            assertThat(harness.read().lastKey()).isEqualTo(round * 10L + 10);
            harness.read()
                    .forEach((sequence, record) -> assertThat(record).isEqualTo(LogHarness.record(sequence, 3_000)));
        }
        assertThat(files.recycled()).isGreaterThan(10);
        assertThat(files.names()).hasSizeLessThan(6);
    }

    @Test
    void spareSegmentsAreLimited() throws IOException {
        harness.openClean();
        write(1, 60);
        harness.log().release(Long.MAX_VALUE);
        harness.maintain();

        assertThat(SegmentNames.SPARE.ids(files.names())).hasSizeLessThanOrEqualTo(LogHarness.SMALL.spareSegments());
        assertThat(SegmentNames.SEGMENT.ids(files.names())).hasSize(2);
    }

    @Test
    void retainedSparesAreReusedUntilTheLimitFalls() throws IOException {
        harness.openClean();
        harness.log().retainSpares(Long.MAX_VALUE);
        write(1, 60);
        harness.log().release(harness.durable());
        harness.maintain();
        long filled = files.created();

        write(61, 45);
        assertThat(files.created()).isEqualTo(filled);

        harness.log().release(harness.durable());
        harness.maintain();
        assertThat(SegmentNames.SPARE.ids(files.names())).hasSizeGreaterThan(LogHarness.SMALL.spareSegments());
        harness.log().retainSpares(0);
        harness.maintain();
        assertThat(SegmentNames.SPARE.ids(files.names())).hasSize(LogHarness.SMALL.spareSegments());
    }

    private void write(int first, int count) throws IOException {
        for (int i = first; i < first + count; i++) {
            harness.write(LogHarness.record(i, 3_000));
        }
    }
}
