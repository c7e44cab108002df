package io.quorate.core.controller.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Now;
import org.junit.jupiter.api.Test;

class WorkerTrackerTest {
    private static final Now START = new Now(1, 1);

    private final WorkerTracker watch = new WorkerTracker("w1", 200, START);

    @Test
    void aWorkerThatWasNeverSentAMapNeedsOne() {
        assertThat(watch.needsMap(7, START)).isTrue();
    }

    @Test
    void aMapInFlightIsNotResent() {
        watch.mapSent(7, START);

        assertThat(watch.needsMap(7, after(999))).isFalse();
        assertThat(watch.needsMap(8, after(999)))
                .as("the next one behaves the same way")
                .isFalse();
        assertThat(watch.needsMap(8, after(WorkerTracker.MAP_RESEND_MILLIS))).isTrue();
    }

    @Test
    void aWorkerWithTheCurrentMapNeedsNone() {
        watch.mapVersion = 7;

        assertThat(watch.needsMap(7, START)).isFalse();
    }

    private static Now after(long millis) {
        return new Now(START.monotonicNanos() + millis * Now.NANOS_PER_MILLI, START.wallMillis() + millis);
    }
}
