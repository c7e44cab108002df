package io.quorate.node.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class OldGenerationTest {
    private static final long MIB = 1L << 20;
    private static final Duration SHORT = Duration.ofMillis(200);
    private static final Duration LONG = Duration.ofSeconds(2);

    @Test
    void theThresholdGrowsByHalfOrByAMinimum() {
        assertThat(OldGeneration.nextThreshold(10 * MIB, 1_000 * MIB, SHORT)).hasValue(42 * MIB);
        assertThat(OldGeneration.nextThreshold(200 * MIB, 1_000 * MIB, SHORT)).hasValue(300 * MIB);
    }

    @Test
    void collectionIsLeftToTheJvmNearTheHeapLimitOrAfterALongPause() {
        assertThat(OldGeneration.nextThreshold(80 * MIB, 100 * MIB, SHORT)).isEmpty();
        assertThat(OldGeneration.nextThreshold(600 * MIB, 10_000 * MIB, LONG)).isEmpty();
    }

    @Test
    void aHeapOfLargeValuesIsCollectedQuicklyAndSoStaysBounded() {
        assertThat(OldGeneration.nextThreshold(600 * MIB, 10_000 * MIB, SHORT)).hasValue(900 * MIB);
    }

    @Test
    void aLongPauseOfASmallHeapChangesNothing() {
        assertThat(OldGeneration.nextThreshold(200 * MIB, 10_000 * MIB, LONG)).hasValue(300 * MIB);
    }
}
