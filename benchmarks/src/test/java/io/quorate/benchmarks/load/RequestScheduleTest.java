package io.quorate.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class RequestScheduleTest {
    private static final long MILLI = 1_000_000;

    @Test
    void anOpenLoopCountsFromTheIntendedTimes() {
        RequestSchedule schedule = new RequestSchedule(1_000, 5 * MILLI);
        assertThat(schedule.isDue(4 * MILLI)).isFalse();
        assertThat(schedule.take(9 * MILLI)).isEqualTo(5 * MILLI);
        assertThat(schedule.take(9 * MILLI)).isEqualTo(6 * MILLI);
        assertThat(schedule.isDue(6 * MILLI)).isFalse();
    }

    @Test
    void aClosedLoopIsAlwaysDueAndCountsFromNow() {
        RequestSchedule schedule = new RequestSchedule(0, 0);
        assertThat(schedule.isDue(1)).isTrue();
        assertThat(schedule.take(42)).isEqualTo(42);
    }
}
