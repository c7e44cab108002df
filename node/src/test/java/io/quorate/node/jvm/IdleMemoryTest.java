package io.quorate.node.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IdleMemoryTest {
    private final IdleMemory memory = new IdleMemory();
    private long allocatedBytes;

    private boolean isDueAfter(long mebibytes) {
        allocatedBytes += mebibytes << 20;
        return memory.due(allocatedBytes) != IdleMemory.Release.NONE;
    }

    @Test
    void memoryIsReleasedOnceWhenWorkHasEnded() {
        assertThat(isDueAfter(50)).isFalse();
        assertThat(isDueAfter(1)).isFalse();
        assertThat(isDueAfter(0)).isTrue();
        assertThat(IntStream.range(0, 1_000).filter(_ -> isDueAfter(0))).isEmpty();
    }

    @Test
    void aBurstIsFollowedByOneReleaseEvenIfTheLoadContinues() {
        assertThat(IntStream.range(0, 1_000).filter(check -> isDueAfter(check < 10 ? 400 : 20)))
                .containsExactly(49);
        assertThat(IntStream.range(0, 1_000).filter(_ -> isDueAfter(400))).isEmpty();
    }

    @Test
    void anIdleProcessReleasesOnceMoreAfterABurst() {
        assertThat(IntStream.range(0, 1_000).filter(check -> isDueAfter(check == 0 ? 400 : 0)))
                .containsExactly(1, 151);
    }

    @Test
    void theCHeapIsTrimmedOnlyWhileAWorkingProcessIsShortOfMemory() {
        assertThat(trimsInTenChecks(100, 1L << 30)).isZero();
        assertThat(trimsInTenChecks(100, 0)).isEqualTo(5);
        assertThat(trimsInTenChecks(0, 0)).isLessThanOrEqualTo(1);
    }

    private long trimsInTenChecks(long mebibytes, long spareBytes) {
        return IntStream.range(0, 10)
                .filter(_ -> {
                    isDueAfter(mebibytes);
                    return memory.isTrimDue(() -> spareBytes);
                })
                .count();
    }

    @Test
    void burstsCauseOneReleaseInFiveMinutes() {
        assertThat(IntStream.range(0, 300).filter(check -> isDueAfter(check % 2 == 0 ? 100 : 0)))
                .containsExactly(1, 151);
    }
}
