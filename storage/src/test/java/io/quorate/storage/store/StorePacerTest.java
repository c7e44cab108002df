package io.quorate.storage.store;

import static io.quorate.storage.store.StorePacer.BYTES_PER_SECOND;
import static io.quorate.storage.store.StorePacer.UNLIMITED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.pacing.Pressure;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StorePacerTest {
    private static final long STARVED_RATE = 2 << 20;

    private final AtomicLong limit = new AtomicLong(UNLIMITED);
    private final StorePacer pacer = new StorePacer(limit::set);

    @BeforeEach
    void reportALightLoad() {
        pacer.pace(Pressure.LIGHT);
    }

    @Test
    void theWriterPausesUntilSomethingWaitsForItOrWritesBecomeHeavy() {
        AtomicLong nanos = new AtomicLong();
        List<Integer> changes = IntStream.range(0, 101).boxed().toList();
        List<Integer> paced = pacer.paced(changes, nanos::get, nanos::addAndGet);

        assertThat(pausedNanos(paced, nanos)).isEqualTo(40 * StorePacer.SLICE_NANOS);
        assertThat(pacer.withoutPauses(() -> pausedNanos(paced, nanos))).isZero();
        assertThat(pausedNanos(paced, nanos)).isPositive();

        pacer.pace(Pressure.HEAVY);
        assertThat(pausedNanos(paced, nanos)).isZero();
        assertThat(paced).isEqualTo(changes);
    }

    /** Works on each change for a tenth of a slice. */
    private static long pausedNanos(List<Integer> changes, AtomicLong nanos) {
        long workNanos = StorePacer.SLICE_NANOS / 10;
        long startNanos = nanos.get();
        changes.forEach(_ -> nanos.addAndGet(workNanos));
        return nanos.get() - startNanos - changes.size() * workNanos;
    }

    @Test
    void theLimitGrowsWithTheBacklogUntilCompactionsFallBehind() {
        pacer.flushed(1 << 20, 0);
        assertThat(limit).hasValue(BYTES_PER_SECOND);

        pacer.flushed(60L << 30, 0);
        assertThat(limit).hasValue(1 << 30);

        pacer.flushed(0, 1);
        assertThat(limit).hasValue(UNLIMITED);
    }

    @Test
    void heavyWritesLiftTheLimitOfARunningFlush() {
        pacer.flushing();
        assertThat(limit).hasValue(BYTES_PER_SECOND + BYTES_PER_SECOND);

        pacer.pace(Pressure.HEAVY);
        assertThat(limit).hasValue(UNLIMITED);
    }

    @Test
    void aFlushDoesNotLimitAnAwaitedCompaction() {
        pacer.awaited(true);
        pacer.flushed(0, 0);
        assertThat(limit).hasValue(UNLIMITED);

        pacer.awaited(false);
        assertThat(limit).hasValue(BYTES_PER_SECOND);
    }

    @Test
    void compactionsGiveWayToStarvedRequestsAndReturnGradually() {
        pacer.flushed(60L << 30, 0);
        report(2, Pressure.STARVED);
        assertThat(limit).hasValue(STARVED_RATE);

        report(3, Pressure.LIGHT);
        assertThat(limit.get()).isStrictlyBetween(STARVED_RATE, BYTES_PER_SECOND);

        report(30, Pressure.LIGHT);
        assertThat(limit).hasValue(1 << 30);
    }

    @Test
    void starvedRequestsHoldUpNothingThatWritesWaitFor() {
        report(100, Pressure.STARVED);
        pacer.flushing();
        assertThat(limit).hasValue(STARVED_RATE + BYTES_PER_SECOND);

        pacer.flushed(0, 2 * StorePacer.FILES_PER_DOUBLING);
        assertThat(limit).hasValue(4 * STARVED_RATE);

        pacer.flushed(0, 1_000);
        assertThat(limit).hasValue(UNLIMITED);

        pacer.flushed(0, 0);
        pacer.pace(Pressure.HEAVY);
        assertThat(limit).hasValue(UNLIMITED);
    }

    private void report(int times, Pressure pressure) {
        IntStream.range(0, times).forEach(_ -> pacer.pace(pressure));
    }
}
