package io.quorate.server.store;

import static io.quorate.server.store.StorePacer.FLUSH_BYTES_PER_SECOND;
import static io.quorate.server.store.StorePacer.LIGHT_REPORTS;
import static io.quorate.server.store.StorePacer.MIN_BYTES_PER_SECOND;
import static io.quorate.server.store.StorePacer.UNLIMITED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StorePacerTest {
    private final AtomicLong limit = new AtomicLong(UNLIMITED);
    private boolean isStarved;
    private final StorePacer pacer = new StorePacer(limit::set, () -> isStarved);

    @BeforeEach
    void reportALightLoad() {
        for (int report = 0; report < LIGHT_REPORTS; report++) {
            assertThat(limit).hasValue(UNLIMITED);
            pacer.pace(true);
        }
    }

    @Test
    void theWriterPausesUntilSomethingWaitsForItOrWritesBecomeHeavy() {
        AtomicLong nanos = new AtomicLong();
        List<Integer> changes = IntStream.range(0, 101).boxed().toList();
        List<Integer> paced = pacer.paced(changes, nanos::get, nanos::addAndGet);

        assertThat(pausedNanos(paced, nanos)).isEqualTo(10 * StorePacer.PAUSE_NANOS);
        assertThat(pacer.withoutPauses(() -> pausedNanos(paced, nanos))).isZero();
        assertThat(pausedNanos(paced, nanos)).isPositive();

        pacer.pace(false);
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
        assertThat(limit).hasValue(MIN_BYTES_PER_SECOND);

        pacer.flushed(60L << 30, 0);
        assertThat(limit).hasValue(1 << 30);

        pacer.flushed(0, 1);
        assertThat(limit).hasValue(UNLIMITED);
    }

    @Test
    void heavyWritesLiftTheLimitOfARunningFlush() {
        pacer.flushing();
        assertThat(limit).hasValue(MIN_BYTES_PER_SECOND + FLUSH_BYTES_PER_SECOND);

        pacer.pace(false);
        pacer.pace(true);
        assertThat(limit).hasValue(UNLIMITED);
    }

    @Test
    void aFlushDoesNotLimitAnAwaitedCompaction() {
        pacer.awaited(true);
        pacer.flushed(0, 0);
        assertThat(limit).hasValue(UNLIMITED);

        pacer.awaited(false);
        assertThat(limit).hasValue(MIN_BYTES_PER_SECOND);
    }

    @Test
    void compactionsGiveWayToStarvedRequestsAndReturnGradually() {
        pacer.flushed(60L << 30, 0);
        report(2, true);
        assertThat(limit).hasValue(StorePacer.STARVED_BYTES_PER_SECOND);

        report(3, false);
        assertThat(limit.get()).isStrictlyBetween(StorePacer.STARVED_BYTES_PER_SECOND, MIN_BYTES_PER_SECOND);

        report(30, false);
        assertThat(limit).hasValue(1 << 30);
    }

    @Test
    void starvedRequestsHoldUpNothingThatWritesWaitFor() {
        report(100, true);
        pacer.flushing();
        assertThat(limit).hasValue(StorePacer.STARVED_BYTES_PER_SECOND + FLUSH_BYTES_PER_SECOND);

        pacer.flushed(0, 2 * StorePacer.FILES_PER_DOUBLING);
        assertThat(limit).hasValue(4 * StorePacer.STARVED_BYTES_PER_SECOND);

        pacer.flushed(0, 1_000);
        assertThat(limit).hasValue(UNLIMITED);

        pacer.flushed(0, 0);
        pacer.pace(false);
        assertThat(limit).hasValue(UNLIMITED);
    }

    private void report(int times, boolean starved) {
        isStarved = starved;
        IntStream.range(0, times).forEach(_ -> pacer.pace(true));
    }
}
