package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OldGenerationTest {
    private static final long MIB = 1L << 20;

    @Test
    void theThresholdGrowsByHalfOrByAMinimum() {
        assertThat(OldGeneration.nextThreshold(10 * MIB, 1_000 * MIB)).hasValue(42 * MIB);
        assertThat(OldGeneration.nextThreshold(200 * MIB, 1_000 * MIB)).hasValue(300 * MIB);
    }

    @Test
    void collectionIsLeftToTheJvmNearTheHeapLimitOrForALargeHeap() {
        assertThat(OldGeneration.nextThreshold(80 * MIB, 100 * MIB)).isEmpty();
        assertThat(OldGeneration.nextThreshold(600 * MIB, 10_000 * MIB)).isEmpty();
    }
}
