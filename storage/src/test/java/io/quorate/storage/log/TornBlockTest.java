package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.storage.log.block.BlockFormatV1;
import io.quorate.storage.log.disk.FaultyLogFiles;
import io.quorate.storage.log.disk.PowerLoss;
import io.quorate.storage.log.disk.SegmentNames;
import io.quorate.storage.log.disk.Tear;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class TornBlockTest {
    private static final int RECORD_BYTES = 6_000;
    private static final int BLOCK_BYTES = 8_192;

    @Test
    void aBlockTornAtAnyByteIsDiscardedAndEarlierBlocksSurvive() throws IOException {
        for (int bytes = 0; bytes < BlockFormatV1.HEADER_BYTES + 40; bytes++) {
            survivesTear(Tear.prefix(bytes), 2);
        }
        for (int bytes = 0; bytes < BLOCK_BYTES; bytes += 97) {
            survivesTear(Tear.prefix(bytes), bytes >= writtenBytes() ? 3 : 2);
        }
    }

    @Test
    void aBlockWithMissingSectorsIsDiscarded() throws IOException {
        for (int sector = 0; sector <= writtenBytes() / Tear.SECTOR_BYTES; sector++) {
            survivesTear(Tear.hole(sector), 2);
            survivesTear(Tear.suffix((sector + 1) * Tear.SECTOR_BYTES), 2);
            survivesTear(Tear.prefix((sector + 1) * Tear.SECTOR_BYTES), sectorsHoldAll(sector + 1) ? 3 : 2);
        }
    }

    @Test
    void aCompleteUnacknowledgedBlockMaySurvive() throws IOException {
        survivesTear(Tear.everything(), 3);
    }

    @Test
    void aDiscardedBlockIsNeverResurrected() throws IOException {
        for (Tear firstTear : tears()) {
            for (Tear secondTear : List.of(Tear.nothing(), Tear.prefix(512), Tear.hole(0), Tear.everything())) {
                cutTwice(firstTear, secondTear);
            }
        }
    }

    private static void survivesTear(Tear tear, long expectedLast) throws IOException {
        FaultyLogFiles files = tornLog(tear);
        LogHarness after = new LogHarness(files);

        assertThat(after.openClean().lastSequence()).isEqualTo(expectedLast);
        assertThat(after.write(LogHarness.record(99, RECORD_BYTES))).isEqualTo(expectedLast + 1);

        RecoveredLog.Clean again = after.openClean();
        assertThat(again.lastSequence()).isEqualTo(expectedLast + 1);
        assertThat(after.read().get(1L)).isEqualTo(LogHarness.record(1, RECORD_BYTES));
        assertThat(after.read().get(2L)).isEqualTo(LogHarness.record(2, RECORD_BYTES));
        assertThat(after.read().get(expectedLast + 1)).isEqualTo(LogHarness.record(99, RECORD_BYTES));
    }

    /** Tears a block, tears its replacement too, and then restores the bytes of the first. */
    private static void cutTwice(Tear firstTear, Tear secondTear) throws IOException {
        FaultyLogFiles files = tornLog(firstTear);
        LogHarness harness = new LogHarness(files);
        harness.openClean();
        files.losePowerAfter(0);
        harness.log().append(LogHarness.record(50, RECORD_BYTES).asBuffer());
        assertThatThrownBy(harness::flush).isInstanceOf(PowerLoss.class);
        files.powerOn(secondTear, RandomGenerator.of("L64X128MixRandom"));
        FaultyLogFiles whole = tornLog(Tear.everything());
        String segment = SegmentNames.SEGMENT.of(1);
        if (files.names().contains(segment)) {
            files.replace(segment, whole.content(segment));
        }

        long last = harness.openClean().lastSequence();

        assertThat(harness.read().get(1L)).isEqualTo(LogHarness.record(1, RECORD_BYTES));
        assertThat(harness.read().get(2L)).isEqualTo(LogHarness.record(2, RECORD_BYTES));
        if (last == 3) {
            assertThat(harness.read().get(3L)).isEqualTo(LogHarness.record(50, RECORD_BYTES));
        } else {
            assertThat(last).isEqualTo(2);
        }
    }

    /** Two durable records, and a third whose writing was interrupted by a power failure. */
    private static FaultyLogFiles tornLog(Tear tear) throws IOException {
        FaultyLogFiles files = new FaultyLogFiles();
        LogHarness harness = new LogHarness(files);
        harness.openClean();
        harness.write(LogHarness.record(1, RECORD_BYTES));
        harness.write(LogHarness.record(2, RECORD_BYTES));
        harness.log().append(LogHarness.record(3, RECORD_BYTES).asBuffer());
        files.losePowerAfter(1);
        assertThatThrownBy(harness::flush).isInstanceOf(PowerLoss.class);
        assertThat(harness.durable()).isEqualTo(2);
        files.powerOn(tear, RandomGenerator.of("L64X128MixRandom"));
        return files;
    }

    private static List<Tear> tears() {
        List<Tear> tears = new ArrayList<>(List.of(Tear.nothing()));
        for (int sector = 0; !sectorsHoldAll(sector + 1); sector++) {
            tears.add(Tear.prefix((sector + 1) * Tear.SECTOR_BYTES));
            tears.add(Tear.hole(sector));
        }
        return tears;
    }

    private static boolean sectorsHoldAll(int sectors) {
        return sectors * Tear.SECTOR_BYTES >= writtenBytes();
    }

    private static int writtenBytes() {
        return BlockFormatV1.HEADER_BYTES + BlockFormatV1.FRAME_BYTES + RECORD_BYTES;
    }
}
