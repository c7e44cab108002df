package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.storage.log.disk.DirectWrites;
import io.quorate.storage.log.disk.FaultyLogFiles;
import io.quorate.storage.log.disk.PowerLoss;
import io.quorate.storage.log.disk.Tear;
import java.io.IOException;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class LogRecoveryTest {
    private final FaultyLogFiles files = new FaultyLogFiles();
    private final LogHarness harness = new LogHarness(files);

    @Test
    void anEmptyDirectoryIsANewLog() throws IOException {
        RecoveredLog.Clean clean = harness.openClean();

        assertThat(clean.firstSequence()).isEqualTo(1);
        assertThat(clean.lastSequence()).isZero();
        assertThat(harness.read()).isEmpty();
        assertThat(harness.log().durableSequence()).isZero();
    }

    @Test
    void sequenceNumbersContinueAcrossRestarts() throws IOException {
        harness.openClean();
        assertThat(harness.write(Bytes.utf8("a"))).isEqualTo(1);
        assertThat(harness.write(Bytes.utf8("b"))).isEqualTo(2);

        for (int restart = 0; restart < 3; restart++) {
            RecoveredLog.Clean clean = harness.openClean();
            assertThat(clean.lastSequence()).isEqualTo(2 + restart);
            assertThat(clean.firstSequence()).isEqualTo(1);
            assertThat(harness.log().durableSequence()).isEqualTo(2 + restart);
            assertThat(harness.write(Bytes.utf8("c" + restart))).isEqualTo(3 + restart);
        }

        harness.openClean();
        assertThat(harness.read().values())
                .containsExactly(
                        Bytes.utf8("a"), Bytes.utf8("b"), Bytes.utf8("c0"), Bytes.utf8("c1"), Bytes.utf8("c2"));
    }

    @Test
    void recordsOfAllSizesAreReplayedInOrderAcrossSegments() throws IOException {
        harness.openClean();
        for (int i = 1; i <= 200; i++) {
            harness.log().append(LogHarness.record(i, 1 + i * 59 % 12_000).asBuffer());
            if (i % 7 == 0) {
                harness.flush();
            }
        }
        harness.flush();
        assertThat(harness.durable()).isEqualTo(200);
        assertThat(harness.log().segments()).hasSizeGreaterThan(20);

        harness.openClean();

        assertThat(harness.read()).hasSize(200);
        harness.read()
                .forEach((sequence, record) ->
                        assertThat(record).isEqualTo(LogHarness.record(sequence, (int) (1 + sequence * 59 % 12_000))));
    }

    @Test
    void restartsWithoutAppendsDoNotAccumulateSegments() throws IOException {
        harness.openClean();
        harness.write(Bytes.utf8("a"));
        harness.write(Bytes.utf8("b"));
        for (int i = 0; i < 10; i++) {
            harness.openClean();
            harness.maintain();
        }

        assertThat(harness.read().values()).containsExactly(Bytes.utf8("a"), Bytes.utf8("b"));
        assertThat(harness.log().segments()).hasSize(2);
        assertThat(files.names()).hasSizeLessThanOrEqualTo(4);
    }

    @Test
    void unwrittenRecordsAreNotRecovered() throws IOException {
        harness.openClean();
        harness.write(Bytes.utf8("a"));
        harness.log().append(Bytes.utf8("b").asBuffer());

        assertThat(harness.openClean().lastSequence()).isEqualTo(1);
    }

    @Test
    void recoveryMakesABlockFromThePageCacheDurable() throws IOException {
        harness.openClean();
        harness.write(Bytes.utf8("a"));
        files.losePowerAfter(1);
        assertThatThrownBy(() -> harness.write(Bytes.utf8("b"))).isInstanceOf(PowerLoss.class);
        files.restartProcess();

        assertThat(harness.openClean().lastSequence()).isEqualTo(2);
        files.powerOn(Tear.nothing(), RandomGenerator.of("L64X128MixRandom"));

        assertThat(harness.openClean().lastSequence()).isEqualTo(2);
    }

    @Test
    void unrelatedFilesAreIgnored() throws IOException {
        files.replace("notes.txt", new byte[] {1});
        files.replace("segment-1.log", new byte[] {2});
        files.replace("filling-0000000000000009.log", new byte[4_096]);
        harness.openClean();
        harness.write(Bytes.utf8("a"));
        harness.openClean();

        assertThat(harness.read()).hasSize(1);
        assertThat(files.names()).contains("notes.txt", "segment-1.log");
        assertThat(files.names()).doesNotContain("filling-0000000000000009.log");
    }

    @Test
    void emptyAndOversizedRecordsAreRejected() throws IOException {
        harness.openClean();

        assertThatThrownBy(() -> harness.log().append(Bytes.EMPTY.asBuffer()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(
                        () -> harness.log().append(LogHarness.record(1, 12_001).asBuffer()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("12000");
        assertThat(harness.write(LogHarness.record(1, 12_000))).isEqualTo(1);
    }

    @Test
    void aClosedLogRejectsAppends() throws IOException {
        harness.openClean();
        harness.log().close();

        assertThatThrownBy(() -> harness.log().append(Bytes.utf8("a").asBuffer()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("The log is closed");
    }

    @Test
    void theSegmentSizeMayChangeBetweenRestarts() throws IOException {
        harness.openClean();
        for (int i = 1; i <= 30; i++) {
            harness.write(LogHarness.record(i, 5_000));
        }
        LogHarness larger =
                new LogHarness(files, LogHarness.with(LogHarness.SMALL, 64 << 10, DirectWrites.WHEN_POSSIBLE));
        larger.openClean();
        larger.log().release(25);
        for (int i = 31; i <= 60; i++) {
            larger.write(LogHarness.record(i, 5_000));
            larger.maintain();
        }
        larger.openClean();

        assertThat(larger.read().lastKey()).isEqualTo(60);
        larger.read().forEach((sequence, record) -> assertThat(record).isEqualTo(LogHarness.record(sequence, 5_000)));
    }
}
