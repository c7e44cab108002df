package io.quorate.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AlignedTicksTest {
    @Test
    void theNextTickIsAMultipleOfThePeriod() {
        assertThat(AlignedTicks.untilNextMillis(0, 2_000)).isEqualTo(2_000);
        assertThat(AlignedTicks.untilNextMillis(millis(7_300), 2_000)).isEqualTo(700);
        assertThat(AlignedTicks.untilNextMillis(millis(7_999), 2_000)).isEqualTo(1);
    }

    @Test
    void theDelayIsRoundedUp() {
        assertThat(AlignedTicks.untilNextMillis(millis(7_300) + 1, 2_000)).isEqualTo(700);
        assertThat(AlignedTicks.untilNextMillis(millis(8_000) - 1, 2_000)).isEqualTo(1);
    }

    @Test
    void aClockMayBeNegative() {
        assertThat(AlignedTicks.untilNextMillis(millis(-300), 2_000)).isEqualTo(300);
    }

    private static long millis(long millis) {
        return millis * Now.NANOS_PER_MILLI;
    }
}
