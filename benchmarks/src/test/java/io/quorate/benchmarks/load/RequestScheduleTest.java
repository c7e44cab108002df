package io.quorate.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class RequestScheduleTest {
    private static final long MILLI = 1_000_000;

    @Test
    void anOpenLoopCountsFromTheIntendedTimes() {
        RequestSchedule pace = new RequestSchedule(1_000, 5 * MILLI);
        assertThat(pace.isDue(4 * MILLI)).isFalse();
        assertThat(pace.take(9 * MILLI)).isEqualTo(5 * MILLI);
        assertThat(pace.take(9 * MILLI)).isEqualTo(6 * MILLI);
        assertThat(pace.overdue(9 * MILLI)).isEqualTo(2);
        assertThat(pace.isDue(6 * MILLI)).isFalse();
    }

    @Test
    void aClosedLoopIsAlwaysDueAndCountsFromNow() {
        RequestSchedule pace = new RequestSchedule(0, 0);
        assertThat(pace.isDue(1)).isTrue();
        assertThat(pace.take(42)).isEqualTo(42);
        assertThat(pace.overdue(1_000 * MILLI)).isZero();
    }
}
