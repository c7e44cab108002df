package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.storage.log.block.BlockPrefix;
import io.quorate.storage.log.disk.DirectWrites;
import io.quorate.storage.log.disk.DiskLogFiles;
import io.quorate.storage.log.disk.FaultyLogFiles;
import io.quorate.storage.log.disk.PowerLoss;
import io.quorate.storage.log.disk.Tear;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opening a log again without closing it imitates a killed process. */
class UnsyncedRecordsTest {
    private static final int HALF_BYTES = LogHarness.SMALL.unsyncedBytes() / 2;

    /** Record 1, "hello", of the log {@link LogHarness#IDENTITY}. */
    private static final String GOLDEN = "514c4f4701000000000000000000000020e702c3123456789abcdef00000000000000000"
            + "0000000000000000000000000000000100000001000000093923f9b4c07fd7aa0000000568656c6c6f";

    private final FaultyLogFiles files = new FaultyLogFiles();
    private final LogHarness harness = new LogHarness(files);

    @Test
    void recordsSurviveTheProcessOnARealDiskWithoutASync(@TempDir Path directory) throws IOException {
        LogHarness real = new LogHarness(DiskLogFiles.in(directory, DirectWrites.WHEN_POSSIBLE));
        SharedLog log = retaining(real);
        append(log, 1, 50, 100);
        assertThat(log.writtenSequence()).isEqualTo(50);
        assertThat(log.durableSequence()).isZero();

        assertThat(real.openClean().lastSequence()).isEqualTo(50);

        assertThat(real.read()).hasSize(50).containsEntry(50L, LogHarness.record(50, 100));
        assertThat(real.log().durableSequence()).isEqualTo(50);
        assertThat(directory.resolve(UnsyncedRecords.NAME)).doesNotExist();
    }

    @Test
    void withoutRetentionThereIsNoFileAndOnlyDurableRecordsAreWritten() throws IOException {
        SharedLog log = harness.openClean().log();
        harness.maintain();
        append(log, 1, 3, 100);
        assertThat(log.writtenSequence()).isZero();

        harness.flush();

        assertThat(log.writtenSequence()).isEqualTo(3);
        assertThat(files.names()).doesNotContain(UnsyncedRecords.NAME);
    }

    @Test
    void recordsThatWereRetainedSurviveTheEndOfRetention() throws IOException {
        SharedLog log = retaining(harness);
        append(log, 1, 3, 100);
        log.retainUnsynced(false);
        append(log, 4, 5, 100);
        harness.maintain();

        assertThat(log.writtenSequence()).isEqualTo(3);
        assertThat(harness.openClean().lastSequence()).isEqualTo(3);
    }

    @Test
    void theSpaceOfDurableRecordsIsReusedWhileOthersArePending() throws IOException {
        SharedLog log = retaining(harness);
        append(log, 1, 1, 5_000);
        for (int sequence = 2; sequence <= 40; sequence++) {
            append(log, sequence, sequence, 5_000);
            harness.maintain();
            log.writeOnce();
            assertThat(log.durableSequence()).isEqualTo(sequence - 1);
            assertThat(log.writtenSequence()).isEqualTo(sequence);
        }
        assertThat(harness.openClean().lastSequence()).isEqualTo(40);
    }

    @Test
    void aRecordThatDoesNotFitHoldsBackLaterOnesUntilItIsDurable() throws IOException {
        SharedLog log = retaining(harness);
        append(log, 1, 3, 9_000);
        append(log, 4, 4, 100);
        assertThat(log.writtenSequence()).isEqualTo(2);

        while (log.durableSequence() < 3) {
            assertThat(log.writtenSequence()).isEqualTo(2);
            harness.maintain();
            log.writeOnce();
        }
        append(log, 5, 5, 100);

        assertThat(log.writtenSequence()).isEqualTo(5).isGreaterThan(log.durableSequence());
        assertThat(harness.openClean().lastSequence()).isEqualTo(5);
    }

    @Test
    void aFullDiskDelaysRetentionAndFailsNothing() throws IOException {
        SharedLog log = harness.openClean().log();
        harness.maintain();
        long usedBytes = files.usedBytes();
        files.limitTo(usedBytes + 100);
        log.retainUnsynced(true);

        assertThat(log.maintainOnce()).isEqualTo(SegmentMaintenance.Result.BLOCKED);
        append(log, 1, 1, 100);
        assertThat(log.writtenSequence()).isZero();
        harness.flush();
        assertThat(files.usedBytes()).isEqualTo(usedBytes);

        files.limitTo(Long.MAX_VALUE);
        harness.maintain();
        append(log, 2, 2, 100);
        assertThat(log.writtenSequence()).isEqualTo(2);
        assertThat(harness.failures()).isEmpty();
    }

    @Test
    void aRecoveryThatIsKilledAtAnyStepIsRepeated() throws IOException {
        int step = 0;
        for (boolean wasKilled = true; wasKilled; step++) {
            FaultyLogFiles disk = new FaultyLogFiles();
            LogHarness killed = new LogHarness(disk);
            append(retaining(killed), 1, 4, 5_000);
            disk.losePowerAfter(step);
            try {
                killed.open();
                wasKilled = false;
            } catch (PowerLoss expected) {
                // The page cache is intact, as after a kill.
            }
            disk.restartProcess();

            assertThat(killed.openClean().lastSequence()).isEqualTo(4);
            assertThat(killed.read()).hasSize(4);
        }
        assertThat(step).isGreaterThan(15);
    }

    @Test
    void aRecordOfAnEarlierRunNeverContinuesOneWithAReusedNumber() throws IOException {
        for (int seed = 0; seed < 16; seed++) {
            FaultyLogFiles disk = new FaultyLogFiles();
            LogHarness twice = new LogHarness(disk);
            append(retaining(twice), 1, 2, 100);
            disk.sync();
            disk.powerOn(Tear.prefix(HALF_BYTES), new SplittableRandom(seed));
            assertThat(UnsyncedRecords.read(disk, LogHarness.IDENTITY)).containsOnlyKeys(2L);
            assertThat(twice.openClean().lastSequence()).isZero();
            twice.write(Bytes.utf8("another"));

            disk.powerOn(Tear.everything(), new SplittableRandom(seed));

            twice.openClean();
            assertThat(twice.read()).containsExactly(Map.entry(1L, Bytes.utf8("another")));
        }
    }

    @Test
    void theBytesNeverChange() throws IOException {
        retaining(harness).append(Bytes.utf8("hello").asBuffer());

        byte[] content = files.content(UnsyncedRecords.NAME);

        assertThat(HexFormat.of().formatHex(content, HALF_BYTES, HALF_BYTES + 77))
                .isEqualTo(GOLDEN);
        assertThat(UnsyncedRecords.read(files, LogHarness.IDENTITY))
                .containsExactly(Map.entry(1L, Bytes.utf8("hello")));
    }

    @Test
    void aCorruptTruncatedOrForeignRecordIsIgnored() throws IOException {
        byte[] golden = HexFormat.of().parseHex(GOLDEN);
        files.replace(UnsyncedRecords.NAME, Arrays.copyOf(golden, 2 * golden.length));
        assertThat(UnsyncedRecords.read(files, LogHarness.IDENTITY)).hasSize(1);
        assertThat(UnsyncedRecords.read(files, LogHarness.IDENTITY + 1)).isEmpty();
        for (int bit = 0; bit < 8 * golden.length; bit++) {
            files.flip(UnsyncedRecords.NAME, bit / 8, bit % 8);
            assertThat(UnsyncedRecords.read(files, LogHarness.IDENTITY)).isEmpty();
            files.flip(UnsyncedRecords.NAME, bit / 8, bit % 8);
        }
        for (int length = 0; length < 2 * golden.length; length++) {
            files.replace(UnsyncedRecords.NAME, Arrays.copyOf(golden, length));
            assertThat(UnsyncedRecords.read(files, LogHarness.IDENTITY)).isEmpty();
        }
    }

    @Test
    void aNewerVersionIsRefused() throws IOException {
        retaining(harness);
        ByteBuffer newer = files.map(UnsyncedRecords.NAME);
        new BlockPrefix(2, 0).write(newer, 0);
        long operations = files.operations();

        assertThatThrownBy(harness::open).hasMessageContaining("unsynced has log format version 2");
        assertThat(files.operations()).isEqualTo(operations);
    }

    private static SharedLog retaining(LogHarness harness) throws IOException {
        SharedLog log = harness.openClean().log();
        log.retainUnsynced(true);
        harness.maintain();
        return log;
    }

    private static void append(SharedLog log, int first, int last, int recordBytes) {
        for (int sequence = first; sequence <= last; sequence++) {
            assertThat(log.append(LogHarness.record(sequence, recordBytes).asBuffer()))
                    .isEqualTo(sequence);
        }
    }
}
