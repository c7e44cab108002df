package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.storage.log.block.BlockFormatV1;
import io.quorate.storage.log.disk.FaultyLogFiles;
import io.quorate.storage.log.disk.SegmentNames;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogDamageTest {
    private static final int RECORD_BYTES = 3_000;
    private static final int USED_BYTES = BlockFormatV1.HEADER_BYTES + BlockFormatV1.FRAME_BYTES + RECORD_BYTES;
    private static final int RECORDS = 30;

    private final FaultyLogFiles files = new FaultyLogFiles();
    private final LogHarness harness = new LogHarness(files);

    @Test
    void aFlippedBitInAnyBlockButTheLastIsCorruption() throws IOException {
        writeRecords();
        List<SegmentInfo> segments = harness.log().segments();
        for (SegmentInfo segment : segments) {
            long blocks = blocksIn(segment);
            for (long block = 0; block < blocks; block++) {
                boolean last = segment.equals(segments.getLast()) && block == blocks - 1;
                if (!last) {
                    flipAndOpen(SegmentNames.SEGMENT.of(segment.segmentId()), block);
                }
            }
        }
        assertThat(harness.openClean().lastSequence()).isEqualTo(RECORDS);
    }

    @Test
    void aFlippedBitInTheLastBlockIsTreatedAsATornWrite() throws IOException {
        writeRecords();
        SegmentInfo last = harness.log().segments().getLast();
        files.flip(SegmentNames.SEGMENT.of(last.segmentId()), (blocksIn(last) - 1) * 4_096 + 500, 3);

        RecoveredLog.Clean clean = harness.openClean();

        assertThat(clean.lastSequence()).isEqualTo(RECORDS - 1);
    }

    @Test
    void afterACleanCloseAnInvalidLastDataBlockIsCorruption() throws IOException {
        writeRecords();
        SegmentInfo last = harness.log().segments().getLast();
        harness.log().writeEnd();
        files.flip(SegmentNames.SEGMENT.of(last.segmentId()), (blocksIn(last) - 1) * 4_096 + 500, 3);

        assertThat(corrupt().lastSequence()).isEqualTo(RECORDS - 1);
    }

    @Test
    void theHeaderOfAnInvalidLastBlockRevealsEarlierCorruption() throws IOException {
        writeRecords();
        SegmentInfo last = harness.log().segments().getLast();
        String name = SegmentNames.SEGMENT.of(last.segmentId());
        files.flip(name, (blocksIn(last) - 1) * 4_096 + 500, 3);
        files.flip(name, (blocksIn(last) - 2) * 4_096 + 500, 3);

        RecoveredLog.Corrupt corrupt = corrupt();

        assertThat(corrupt.lastSequence()).isEqualTo(RECORDS - 2);
        assertThat(corrupt.knownSequence()).isEqualTo(RECORDS);
    }

    @Test
    void aMissingMiddleSegmentIsCorruption() throws IOException {
        writeRecords();
        SegmentInfo middle = harness.log().segments().get(1);
        files.remove(SegmentNames.SEGMENT.of(middle.segmentId()));

        RecoveredLog.Corrupt corrupt = corrupt();

        assertThat(corrupt.lastSequence()).isEqualTo(middle.firstSequence() - 1);
        assertThat(corrupt.knownSequence()).isGreaterThan(middle.lastSequence());
        assertThat(corrupt.reason()).contains("is missing").contains("Nothing was deleted");
    }

    @Test
    void spareFilesWithoutSegmentsAreCorruption() throws IOException {
        writeRecords();
        byte[] used = files.content(SegmentNames.SEGMENT.of(1));
        files.names().forEach(files::remove);
        files.replace(SegmentNames.SPARE.of(1), used);

        assertThat(corrupt().reason()).contains("all segments are missing");
    }

    @Test
    void aSegmentOfAnotherLogIsCorruptionEvenIfItsNumbersMatch() throws IOException {
        FaultyLogFiles others = new FaultyLogFiles();
        LogHarness other = new LogHarness(others, LogHarness.SMALL, 77);
        writeRecords(other);
        writeRecords();
        String name = SegmentNames.SEGMENT.of(1);
        files.replace(name, others.content(name));

        RecoveredLog.Corrupt corrupt = corrupt();

        assertThat(corrupt.segment()).isEqualTo(SegmentNames.SEGMENT.of(2));
        assertThat(corrupt.reason()).contains("belongs to another log");
    }

    @Test
    void aTruncatedSegmentIsCorruption() throws IOException {
        writeRecords();
        String name = SegmentNames.SEGMENT.of(1);
        byte[] content = files.content(name);
        files.replace(name, Arrays.copyOf(content, content.length - 100));

        assertThat(corrupt().reason()).contains("is truncated");
    }

    @Test
    void anUnreadableSectorIsCorruption() throws IOException {
        writeRecords();
        files.failReadsOf(
                SegmentNames.SEGMENT.of(harness.log().segments().getLast().segmentId()), "Input/output error");

        assertThat(corrupt().reason()).contains("cannot be read: Input/output error");
    }

    @Test
    void aReadThatTheEnvironmentPreventsIsNotCorruption() throws IOException {
        writeRecords();
        files.failReadsOf(
                SegmentNames.SEGMENT.of(harness.log().segments().getLast().segmentId()), "Cannot allocate memory");

        assertThatThrownBy(harness::open).isInstanceOf(IOException.class).hasMessageContaining("allocate memory");
    }

    @Test
    void aLogWithACorruptFirstBlockIsNotMistakenForANewLog() throws IOException {
        harness.openClean();
        harness.write(LogHarness.record(1, RECORD_BYTES));
        files.flip(SegmentNames.SEGMENT.of(1), 30, 1);

        assertThat(corrupt().lastSequence()).isZero();
    }

    @Test
    void openingACorruptLogChangesNothing() throws IOException {
        writeRecords();
        files.flip(SegmentNames.SEGMENT.of(2), 600, 1);
        long before = files.operations();

        RecoveredLog.Corrupt corrupt = corrupt();

        assertThat(files.operations()).isEqualTo(before);
        assertThat(corrupt.segment()).isIn(SegmentNames.SEGMENT.of(1), SegmentNames.SEGMENT.of(2));
        assertThat(corrupt.lastSequence()).isLessThan(corrupt.knownSequence());
    }

    private void flipAndOpen(String name, long block) throws IOException {
        boolean isEmpty = name.equals(SegmentNames.SEGMENT.of(1)) && block == 0;
        int[] offsets = isEmpty ? new int[] {0, 25, 66} : new int[] {0, 5, 12, 18, 25, 45, 66, 100, USED_BYTES - 1};
        for (int offset : offsets) {
            files.flip(name, block * 4_096 + offset, offset % 8);
            RecoveredLog recovered = harness.open();
            assertThat(recovered)
                    .as("%s block %d byte %d", name, block, offset)
                    .isInstanceOf(RecoveredLog.Corrupt.class);
            files.flip(name, block * 4_096 + offset, offset % 8);
        }
    }

    private RecoveredLog.Corrupt corrupt() throws IOException {
        RecoveredLog recovered = harness.open();
        assertThat(recovered).isInstanceOf(RecoveredLog.Corrupt.class);
        return (RecoveredLog.Corrupt) recovered;
    }

    private long blocksIn(SegmentInfo segment) {
        boolean first = segment.segmentId() == 1;
        return segment.lastSequence() - segment.firstSequence() + 1 + (first ? 1 : 0);
    }

    private void writeRecords() throws IOException {
        writeRecords(harness);
    }

    private static void writeRecords(LogHarness harness) throws IOException {
        harness.openClean();
        for (int i = 1; i <= RECORDS; i++) {
            harness.write(LogHarness.record(i, RECORD_BYTES));
        }
    }
}
