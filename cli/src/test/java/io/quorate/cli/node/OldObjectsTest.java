package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OldObjectsTest {
    private static final long MIB = 1L << 20;

    @Test
    void mayGrowByHalfAndByASmallAmountAtLeast() {
        assertThat(OldObjects.next(10 * MIB, 1_000 * MIB)).hasValue(42 * MIB);
        assertThat(OldObjects.next(200 * MIB, 1_000 * MIB)).hasValue(300 * MIB);
    }

    @Test
    void areLeftToTheJvmWhereTheHeapEndsFirstOrACollectionTakesLong() {
        assertThat(OldObjects.next(80 * MIB, 100 * MIB)).isEmpty();
        assertThat(OldObjects.next(600 * MIB, 10_000 * MIB)).isEmpty();
    }
}
