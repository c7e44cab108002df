package io.quorate.resp.execution;

import static io.quorate.resp.execution.SendWindow.INITIAL_UNITS;
import static io.quorate.resp.execution.SendWindow.MIN_UNITS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SendWindowTest {
    private static final long MILLI = 1_000_000;
    private static final long UNIT_NANOS = 30_000;
    private static final int PENDING_UNITS = 2_000;

    private final SendWindow window = new SendWindow(new SendWindow.BaseLatencies());

    /** Returns the longest time that a part has occupied the leader. */
    private long pipeline(int parts, long roundTripNanos) {
        long longestNanos = 0;
        for (int part = 0; part < parts; part++) {
            long units = Math.min(PENDING_UNITS, window.limit());
            window.sent(units);
            window.answered(units, 0, true, roundTripNanos + units * UNIT_NANOS);
            longestNanos = Math.max(longestNanos, units * UNIT_NANOS);
        }
        return longestNanos;
    }

    private void single(int partition, boolean writes, long nanos) {
        window.sent(1);
        window.answered(1, partition, writes, nanos);
    }

    @Test
    void anEndlessPipelineOccupiesTheLeaderForMilliseconds() {
        assertThat(pipeline(4, MILLI)).isGreaterThan(30 * MILLI);

        assertThat(pipeline(10_000, MILLI)).isBetween(3 * MILLI, 6 * MILLI);
    }

    @Test
    void aLeaderThatHasMovedFarAwayGetsTheWholePipeline() {
        single(0, true, MILLI);
        pipeline(100, MILLI);

        pipeline(150, 80 * MILLI);
        assertThat(window.limit()).isGreaterThan(PENDING_UNITS);

        pipeline(100, 80 * MILLI);
        assertThat(window.limit()).isLessThan(2L * PENDING_UNITS);
    }

    @Test
    void aBaseLatencyThatHasNearlyDoubledIsMeasuredAgain() {
        single(0, true, 40 * MILLI);

        pipeline(1_000, 75 * MILLI);

        assertThat(window.limit()).isGreaterThan(PENDING_UNITS);
    }

    @Test
    void fastReadsAndNearPartitionsDoNotMakeDistantWritesLate() {
        single(0, true, 80 * MILLI);
        single(0, false, MILLI);
        single(1, true, MILLI);

        pipeline(1, 80 * MILLI);

        assertThat(window.limit()).isGreaterThan(INITIAL_UNITS);
    }

    @Test
    void singleCommandsLeaveTheWindowAlone() {
        single(0, true, MILLI);
        single(0, true, 500 * MILLI);

        assertThat(window.limit()).isEqualTo(INITIAL_UNITS);
    }

    @Test
    void aFailureReopensTheWindow() {
        pipeline(5, 80 * MILLI);
        window.sent(MIN_UNITS);
        assertThat(window.isFull()).isTrue();

        window.failed(MIN_UNITS);
        window.sent(INITIAL_UNITS - 1);

        assertThat(window.isFull()).isFalse();
    }
}
