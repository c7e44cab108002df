package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.storage.log.disk.FaultyLogFiles;
import io.quorate.storage.log.disk.SegmentNames;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class FullDiskTest {
    private final FaultyLogFiles files = new FaultyLogFiles();
    private final LogHarness harness = new LogHarness(files);

    @Test
    void theCurrentSegmentAcceptsRecordsOnAFullDisk() throws IOException {
        harness.openClean();
        files.limitTo(files.usedBytes() + 1_000);

        assertThat(harness.log().maintainOnce()).isEqualTo(SegmentMaintenance.Result.BLOCKED);
        harness.write(LogHarness.record(1, 3_000));

        assertThat(harness.durable()).isEqualTo(1);
        assertThat(harness.failures()).isEmpty();
        assertThat(SegmentNames.FILLING.ids(files.names())).isEmpty();
    }

    @Test
    void preallocationIsNotAttemptedWithoutEnoughFreeSpace() throws IOException {
        harness.openClean();
        files.limitTo(files.usedBytes() + 1_000);
        files.tellFreeBytes();
        long before = files.operations();

        assertThat(harness.log().maintainOnce()).isEqualTo(SegmentMaintenance.Result.BLOCKED);

        assertThat(files.operations()).isEqualTo(before);
        assertThat(harness.log().freeBytes()).isEqualTo(1_000);
    }

    @Test
    void aStarvedWriterResumesWhenOldSegmentsAreReleased() throws IOException {
        harness.openClean();
        for (int i = 1; i <= 20; i++) {
            harness.write(LogHarness.record(i, 3_000));
        }
        files.limitTo(files.usedBytes());
        long appended = fillUntilStarved();
        assertThat(harness.log().writeOnce()).isEqualTo(LogWriter.Step.STARVED);
        assertThat(harness.durable()).isLessThan(appended);

        harness.log().release(harness.durable());
        harness.flush();

        assertThat(harness.durable()).isEqualTo(appended);
        assertThat(harness.log().writeOnce()).isEqualTo(LogWriter.Step.IDLE);
        assertThat(harness.openClean().lastSequence()).isEqualTo(appended);
    }

    @Test
    void aStarvedWriterResumesWhenDiskSpaceIsFreed() throws IOException {
        harness.openClean();
        files.limitTo(files.usedBytes());
        long appended = fillUntilStarved();
        files.limitTo(Long.MAX_VALUE);

        harness.flush();

        assertThat(harness.durable()).isEqualTo(appended);
    }

    @Test
    void openingOnAFullDiskFailsAndPreservesTheLog() throws IOException {
        harness.openClean();
        harness.write(LogHarness.record(1, 3_000));
        files.limitTo(files.usedBytes());

        assertThatThrownBy(harness::open).isInstanceOf(IOException.class).hasMessageContaining("No space left");
        files.limitTo(Long.MAX_VALUE);

        assertThat(harness.openClean().lastSequence()).isEqualTo(1);
    }

    @Test
    void failedRenamesAreRetried() throws IOException {
        harness.openClean();
        for (int i = 1; i <= 20; i++) {
            harness.write(LogHarness.record(i, 3_000));
        }
        harness.maintain();
        harness.log().release(15);
        files.failRenames(true);
        assertThat(harness.log().maintainOnce()).isEqualTo(SegmentMaintenance.Result.BLOCKED);
        files.failRenames(false);
        harness.maintain();

        assertThat(harness.openClean().firstSequence()).isGreaterThan(1);
        assertThat(harness.read().lastKey()).isEqualTo(20);
    }

    @Test
    void backpressureStartsBeforeTheLogFails() throws IOException {
        harness.openClean();
        assertThat(harness.log().hasCapacity()).isTrue();
        while (harness.log().hasCapacity()) {
            harness.log().append(LogHarness.record(1, 10_000).asBuffer());
        }
        assertThat(harness.log().stats().pendingBytes()).isBetween(1L << 20, (1L << 20) + 11_000);
        harness.log().append(LogHarness.record(1, 10_000).asBuffer());
        assertThat(harness.failures()).isEmpty();

        assertThatThrownBy(() -> {
                    for (int i = 0; i < 400; i++) {
                        harness.log().append(LogHarness.record(1, 10_000).asBuffer());
                    }
                })
                .isInstanceOf(IllegalStateException.class);
        assertThat(harness.failures()).hasSize(1);
    }

    private long fillUntilStarved() throws IOException {
        long appended = 0;
        LogWriter.Step step = LogWriter.Step.IDLE;
        while (step != LogWriter.Step.STARVED || harness.log().maintainOnce() == SegmentMaintenance.Result.PROGRESSED) {
            if (step != LogWriter.Step.STARVED) {
                appended = harness.log().append(LogHarness.record(1, 3_000).asBuffer());
            }
            step = harness.log().writeOnce();
        }
        return appended;
    }
}
