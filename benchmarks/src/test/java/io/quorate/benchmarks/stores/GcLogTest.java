package io.quorate.benchmarks.stores;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GcLogTest {
    @Test
    void theSerialCollectorPromotesWhatYoungCollectionsAddToTheOldGeneration() {
        String log = """
                GC(1) Tenured: 100K(900K)->103K(900K)
                GC(1) Pause Young (Allocation Failure) 9M->2M(20M) 1.0ms
                GC(2) Tenured: 103K(900K)->50K(900K)
                GC(2) Pause Full (System.gc()) 3M->1M(20M) 9.0ms
                GC(3) Tenured: 50K(900K)->51K(900K)
                GC(3) Pause Young (Allocation Failure) 9M->2M(20M) 1.0ms
                """;

        assertThat(GcLog.parse(log)).isEqualTo(new GcLog(2, 1, 4_096));
    }

    @Test
    void aMixedCollectionOfG1CountsAsAnAverageYoungOne() {
        String log = """
                GC(1) Young PLAB allocation: allocated: 90B, wasted: 8B, unused: 2B, used: 80B, undo waste: 0B,
                GC(1) Old PLAB allocation: allocated: 900B, wasted: 8B, unused: 192B, used: 700B, undo waste: 0B,
                GC(1) Old other allocation: region end waste: 0B, direct allocated: 300B, num direct allocated: 2, failure used: 0B
                GC(1) Pause Young (Prepare Mixed) (G1 Evacuation Pause) 9M->2M(20M) 1.0ms
                GC(2) Old PLAB allocation: allocated: 9000B, wasted: 0B, unused: 0B, used: 9000B, undo waste: 0B,
                GC(2) Pause Young (Mixed) (G1 Evacuation Pause) 9M->2M(20M) 1.0ms
                """;

        assertThat(GcLog.parse(log)).isEqualTo(new GcLog(2, 0, 2_000));
    }
}
