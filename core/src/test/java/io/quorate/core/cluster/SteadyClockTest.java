package io.quorate.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SteadyClockTest {
    private final SteadyClock clock = new SteadyClock();

    private long read(long monotonicMillis, long wallMillis) {
        return clock.read(new Now(monotonicMillis * Now.NANOS_PER_MILLI, wallMillis));
    }

    @Test
    void slewingIsNeverAStep() {
        for (long second = 0; second < 100; second++) {
            assertThat(read(second * 1_000, 50_000 + second * 1_100)).isZero();
        }
    }

    @Test
    void stepsAddUp() {
        read(0, 50_000);
        assertThat(read(10, 60_010)).isEqualTo(10_000);
        assertThat(read(20, 30_020)).isEqualTo(-30_000);
        assertThat(clock.steppedMillis()).isEqualTo(-20_000);
    }

    @Test
    void aStepThatIsUndoneLeavesNoRemainder() {
        read(0, 50_000);
        read(10, 60_010);
        read(20, 50_023);
        assertThat(clock.steppedMillis()).isZero();
    }
}
