package io.quorate.node.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Now;
import org.junit.jupiter.api.Test;

class ClockTest {
    private long millis;

    @Test
    void aPauseBetweenTheReadingsIsNoClockStep() {
        Clock clock = Clock.of(() -> millis * Now.NANOS_PER_MILLI, () -> {
            millis = 300;
            return millis;
        });

        assertThat(clock.now().wallOffsetMillis()).isZero();
    }
}
