package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.storage.log.block.BlockFormatV1;
import io.quorate.storage.log.disk.PowerLoss;
import io.quorate.storage.log.disk.SegmentNames;
import io.quorate.storage.log.disk.Tear;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A segment has eight blocks of 4 KiB here. The log's first block is empty. */
class OverlappingSyncsTest {
    private static final int RECORD_BYTES = 3_000;
    private static final int IN_FLIGHT = 4;

    private enum Outcome {
        LOST,
        TORN,
        SYNCED
    }

    @Test
    void onlyTheSyncedPrefixIsDurable() throws IOException {
        LogModel model = withDurableBlocks(0);
        SharedLog log = model.harness().log();
        List<LogWriter.Write> writes = begin(model, 3);

        log.writer.finish(writes.get(1));
        assertThat(model.harness().durable()).isZero();
        assertThat(log.stats().syncs()).isZero();
        assertThat(log.runningSyncNanos()).isPositive();

        log.writer.finish(writes.get(0));
        assertThat(model.harness().durable()).isEqualTo(2);
        assertThat(log.runningSyncNanos()).isPositive();

        log.writer.finish(writes.get(2));
        assertThat(log.durableSequence()).isEqualTo(3);
        assertThat(log.stats().syncs()).isEqualTo(3);
        assertThat(log.stats().pendingBytes()).isZero();
        assertThat(log.runningSyncNanos()).isZero();
    }

    /** The blocks are in the middle of a segment, at its end, or at the start of a new one. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 7})
    void anySubsetOfTheBlocksInFlightMaySurviveAndTheRestNeverReturns(int durableBlocks) throws IOException {
        for (int combination = 0; combination < 3 * 3 * 3 * 3; combination++) {
            List<Outcome> outcomes = new ArrayList<>();
            for (int digits = combination; outcomes.size() < IN_FLIGHT; digits /= 3) {
                outcomes.add(Outcome.values()[digits % 3]);
            }
            long prefix = outcomes.stream().takeWhile(Outcome.SYNCED::equals).count();
            SplittableRandom random = new SplittableRandom(combination);
            LogModel model = withDurableBlocks(durableBlocks);
            end(model, begin(model, IN_FLIGHT), outcomes);
            model.powerOn(Tear.hole(1), random);

            model.open();
            assertThat(model.acknowledged()).as("%s", outcomes).isEqualTo(durableBlocks + prefix);

            // This block has the number of the missing one, so the stale block after that would continue it.
            model.append(LogHarness.record(-1, RECORD_BYTES));
            model.flush();
            model.powerOn(Tear.nothing(), random);
            model.open();
            assertThat(model.acknowledged()).as("%s", outcomes).isEqualTo(durableBlocks + prefix + 1);
        }
    }

    @Test
    void aCachedBlockBeforeTheLastIsSyncedByRecovery() throws IOException {
        LogModel model = withDurableBlocks(1);
        end(model, begin(model, 2), List.of(Outcome.TORN, Outcome.SYNCED));
        model.open();

        model.powerOn(Tear.nothing(), new SplittableRandom(1));

        model.open();
        assertThat(model.acknowledged()).isEqualTo(3);
    }

    @Test
    void aHoleIsCorruptionOnceALaterBlockHasDeclaredItDurable() throws IOException {
        LogModel model = withDurableBlocks(0);
        LogWriter writer = model.harness().log().writer;
        List<LogWriter.Write> writes = begin(model, 3);
        writer.finish(writes.getFirst());
        writer.finish(begin(model, 1).getFirst());

        model.files().flip(SegmentNames.SEGMENT.of(1), 4_096 + BlockFormatV1.HEADER_BYTES + 10, 0);

        assertThat(model.harness().open()).isInstanceOf(RecoveredLog.Corrupt.class);
    }

    @Test
    void aNewSegmentWaitsForTheBlocksInFlight() throws IOException {
        LogModel model = withDurableBlocks(5);
        SharedLog log = model.harness().log();
        List<LogWriter.Write> writes = begin(model, 2);
        model.append(LogHarness.record(8, RECORD_BYTES));
        log.write(true);

        log.writer.finish(writes.getLast());
        assertThat(log.writer.begin(SyncDepth.MAX_DEPTH)).isNull();
        log.writer.finish(writes.getFirst());
        model.flush();

        assertThat(log.segments()).extracting(SegmentInfo::lastSequence).containsExactly(7L, 8L);
    }

    @Test
    void recordsThatNobodyAwaitsFollowTheBlocksInFlight() throws IOException {
        LogModel model = withDurableBlocks(0);
        SharedLog log = model.harness().log();
        LogWriter.Write first = begin(model, 1).getFirst();
        model.append(LogHarness.record(2, RECORD_BYTES));
        log.write(false);
        assertThat(log.writer.begin(SyncDepth.MAX_DEPTH)).isNull();

        log.writer.finish(first);

        assertThat(log.writer.begin(SyncDepth.MAX_DEPTH)).isNotNull();
    }

    @Test
    void noBlockAfterAFailedOneBecomesDurable() throws IOException {
        LogModel model = withDurableBlocks(1);
        SharedLog log = model.harness().log();
        List<LogWriter.Write> writes = begin(model, 2);
        model.files().failSyncs(true);
        assertThatThrownBy(() -> log.writer.finish(writes.getFirst())).isInstanceOf(IOException.class);
        model.files().failSyncs(false);

        log.writer.finish(writes.getLast());

        assertThat(log.durableSequence()).isEqualTo(1);
    }

    private static LogModel withDurableBlocks(int count) throws IOException {
        LogModel model = new LogModel();
        model.open();
        model.harness().maintain();
        for (int i = 0; i < count; i++) {
            model.append(LogHarness.record(i, RECORD_BYTES));
            model.flush();
        }
        return model;
    }

    private static List<LogWriter.Write> begin(LogModel model, int count) throws IOException {
        List<LogWriter.Write> writes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            model.append(LogHarness.record(100 + i, RECORD_BYTES));
            model.harness().log().write(true);
            writes.add(Objects.requireNonNull(model.harness().log().writer.begin(SyncDepth.MAX_DEPTH)));
        }
        return writes;
    }

    /** The torn blocks are written last, because a sync of the faulty disk covers all earlier writes. */
    private static void end(LogModel model, List<LogWriter.Write> writes, List<Outcome> outcomes) throws IOException {
        LogWriter writer = model.harness().log().writer;
        for (int i = 0; i < writes.size(); i++) {
            if (outcomes.get(i) == Outcome.SYNCED) {
                writer.finish(writes.get(i));
            }
        }
        for (int i = 0; i < writes.size(); i++) {
            if (outcomes.get(i) == Outcome.TORN) {
                LogWriter.Write write = writes.get(i);
                model.files().losePowerAfter(0);
                assertThatThrownBy(() -> writer.finish(write)).isInstanceOf(PowerLoss.class);
                model.files().restartProcess();
            }
        }
    }
}
