package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the controller against models of disks, in simulated time, with a record every 50 µs. */
class SyncDepthTest {
    private static final long MILLI = 1_000_000;
    private static final long ARRIVAL_NANOS = 50_000;

    private final SplittableRandom random = new SplittableRandom(1);
    private final SyncDepth depth = new SyncDepth();

    private record Sync(long startNanos, long endNanos, long sharedNanos) {}

    /** @param overlapped the share of the syncs that started beside others */
    private record Result(double syncsPerSecond, double meanSyncMillis, double overlapped) {}

    @Test
    void aFastDiskGetsOneBlockAtATimeDespiteStalls() {
        Result result = run(() -> random.nextInt(20) == 0 ? 5 * MILLI : MILLI / 5, 0);

        assertThat(result.overlapped()).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {1_200, 2_000, 3_000})
    void aVolumeIsUsedUpToItsUsualLimitOfOperations(long micros) {
        Result result = run(() -> jittered(micros * 1_000), 0);

        assertThat(result.syncsPerSecond()).isBetween(2_000.0, 3_000.0);
    }

    @Test
    void aDiskThatServesOneSyncAtATimeIsHardlyEverGivenTwo() {
        run(() -> jittered(3 * MILLI), 3 * MILLI);

        Result result = run(() -> jittered(3 * MILLI), 3 * MILLI);

        assertThat(result.overlapped()).isLessThan(0.01);
    }

    @Test
    void aVolumeWithALowLimitOfOperationsGetsNoLongQueue() {
        Result result = run(() -> jittered(3 * MILLI), MILLI);

        assertThat(result.syncsPerSecond()).isGreaterThan(700);
        assertThat(result.meanSyncMillis()).isLessThan(3.75);
    }

    @Test
    void theDepthFollowsADiskThatChanges() {
        run(() -> jittered(3 * MILLI), 3 * MILLI);
        assertThat(run(() -> jittered(3 * MILLI), 0).overlapped()).isGreaterThan(0.8);
        assertThat(run(() -> jittered(6 * MILLI / 5), 0).syncsPerSecond()).isBetween(2_000.0, 3_300.0);
        run(() -> jittered(10 * MILLI), 0);
        assertThat(depth.depth()).isEqualTo(SyncDepth.MAX_DEPTH);
    }

    private long jittered(long nanos) {
        return nanos + random.nextLong(-nanos / 10, nanos / 10);
    }

    /** Simulates 30 s of a disk that ends its syncs in order, and at least {@code gapNanos} apart. */
    private Result run(LongSupplier syncNanos, long gapNanos) {
        ArrayDeque<Sync> inFlight = new ArrayDeque<>();
        long lastEndNanos = 0;
        long totalNanos = 0;
        int syncs = 0;
        int overlapped = 0;
        for (long now = 0; now < 30_000 * MILLI; now += ARRIVAL_NANOS) {
            while (!inFlight.isEmpty() && inFlight.element().endNanos() <= now) {
                Sync done = inFlight.remove();
                long nanos = done.endNanos() - done.startNanos();
                if (done.sharedNanos() > 0) {
                    depth.syncedBehindOthers(nanos, done.sharedNanos());
                    overlapped++;
                } else if (inFlight.isEmpty()) {
                    depth.syncedAlone(nanos);
                }
                totalNanos += nanos;
                syncs++;
            }
            if (inFlight.size() < depth.depth()) {
                long sharedNanos = lastEndNanos - now;
                lastEndNanos = Math.max(now + syncNanos.getAsLong(), lastEndNanos + gapNanos);
                inFlight.add(new Sync(now, lastEndNanos, sharedNanos));
            }
        }
        return new Result(syncs / 30.0, (double) totalNanos / syncs / MILLI, (double) overlapped / syncs);
    }
}
