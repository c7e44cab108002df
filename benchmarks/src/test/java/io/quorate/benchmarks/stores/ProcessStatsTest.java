package io.quorate.benchmarks.stores;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class ProcessStatsTest {
    @Test
    void cpuTimeIncludesExitedChildren() {
        String stat = "42 (a) b 7) S 1 42 42 0 -1 4194560 100 0 0 0 3 4 20 100 20 0 1 0 500 1000 10";
        assertThat(ProcessStats.cpuMicros(stat)).isEqualTo(127 * 10_000);
    }

    @Test
    void stealTimeIsThatOfAllCores() {
        assertThat(ProcessStats.stolenMicros("cpu  1 2 3 4 5 6 7 80 9 10\ncpu0 1 2 3 4 5 6 7 30 9 10\n"))
                .isEqualTo(80 * 10_000);
    }

    @Test
    void memoryIsTheProportionalShare() {
        assertThat(ProcessStats.memoryBytes("Rss:   1696 kB\nPss:    317 kB\nPss_Dirty:  116 kB\n"))
                .isEqualTo(317 * 1_024);
    }

    @Test
    void anExitedProcessReportsZero() {
        assertThat(ProcessStats.cpuMicros(Long.MAX_VALUE)).isZero();
        assertThat(ProcessStats.memoryBytes(Long.MAX_VALUE)).isZero();
    }
}
