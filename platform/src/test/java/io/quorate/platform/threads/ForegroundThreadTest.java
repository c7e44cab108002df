package io.quorate.platform.threads;

import static io.quorate.platform.threads.ForegroundThread.HOLD_NANOS;
import static io.quorate.platform.threads.ForegroundThread.SAMPLE_NANOS;
import static io.quorate.platform.threads.ForegroundThread.SATURATED_SAMPLES;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ForegroundThreadTest {

    private final ForegroundThread.Shared shared = new ForegroundThread.Shared(0);
    private final ForegroundThread loop = new ForegroundThread(shared, 0);
    private long nanos;
    private long runnableNanos;

    private boolean isSaturatedAfter(long samples, int percent) {

        for (int sample = 0; sample < samples; sample++) {
            nanos += SAMPLE_NANOS;
            runnableNanos += SAMPLE_NANOS * percent / 100;
            loop.sample(nanos, runnableNanos / 2, runnableNanos / 2);
        }
        return loop.isSaturated(nanos);
    }

    @Test
    void largeCommandsAndAModerateLoadAreNoSaturation() {
        assertThat(isSaturatedAfter(SATURATED_SAMPLES - 1, 100)).isFalse();
        assertThat(isSaturatedAfter(100, 70)).isFalse();
        assertThat(isSaturatedAfter(SATURATED_SAMPLES - 1, 100)).isFalse();
    }

    @Test
    void dipsDoNotHideAFullLoad() {
        for (int round = 1; round < SATURATED_SAMPLES - 1; round++) {
            isSaturatedAfter(2, 90);
            isSaturatedAfter(1, 30);
        }

        assertThat(isSaturatedAfter(2, 90)).isTrue();
    }

    @Test
    void saturationAppliesToAllThreadsUntilAWhileAfterTheLoad() {
        ForegroundThread logWriter = new ForegroundThread(shared, 0);

        assertThat(isSaturatedAfter(SATURATED_SAMPLES, 80)).isTrue();
        assertThat(logWriter.isSaturated(nanos)).isTrue();
        assertThat(isSaturatedAfter(HOLD_NANOS / SAMPLE_NANOS - 1, 10)).isTrue();
        assertThat(isSaturatedAfter(1, 10)).isFalse();
        assertThat(logWriter.isSaturated(nanos)).isFalse();
    }

    @Test
    void aBurstOfRequestsSaturatesAtOnceUnlessTheyAreCheap() {
        long step = SAMPLE_NANOS / 5;
        loop.sample(step, step / 4, 0);
        assertThat(loop.isSaturated(step)).isFalse();

        loop.sample(2 * step, step, 0);
        assertThat(loop.isSaturated(2 * step)).isTrue();
    }

    @Test
    void onlyWaitsForACoreAreStarvation() {
        loop.sample(SAMPLE_NANOS, SAMPLE_NANOS, 0);
        assertThat(shared.isStarved(SAMPLE_NANOS)).isFalse();

        loop.sample(2 * SAMPLE_NANOS, SAMPLE_NANOS, SAMPLE_NANOS / 2);
        loop.sample(3 * SAMPLE_NANOS, SAMPLE_NANOS, SAMPLE_NANOS / 4 * 3);
        assertThat(shared.isStarved(3 * SAMPLE_NANOS)).isTrue();
        assertThat(shared.isStarved(4 * SAMPLE_NANOS)).isFalse();
    }
}
