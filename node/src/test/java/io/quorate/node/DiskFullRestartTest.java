package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.platform.failure.StartupException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DiskFullRestartTest {
    private static final long MUCH = 1L << 30;

    private final AtomicLong free = new AtomicLong();
    private final DiskFullRestart restart = new DiskFullRestart(free::get);

    @Test
    void aNodeIsRestartedOnceSpaceIsAvailableAndRetriedUntilItStarts() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        CountDownLatch started = new CountDownLatch(1);
        restart.schedule("w1", () -> {
            assertThat(free.get()).isEqualTo(MUCH);
            if (attempts.incrementAndGet() == 1) {
                throw new StartupException("No space left on device");
            }
            restart.cancel();
            started.countDown();
        });

        free.set(MUCH);

        assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(restart.isPending()).isFalse();
    }

    @Test
    void onlyAFullDiskTriggersARestart() {
        free.set(MUCH);
        assertThat(restart.isDiskFull("an invariant did not hold")).isFalse();
        assertThat(restart.isDiskFull("While appending to file: 000012.sst: No space left on device"))
                .isTrue();
        assertThat(restart.isDiskFull("While appending to file: 000012.sst: Disk quota exceeded"))
                .isTrue();
        free.set(0);
        assertThat(restart.isDiskFull("the disk failed")).isTrue();
    }

    @Test
    void spaceFreedDuringShutdownCounts() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        free.set(MUCH);
        restart.schedule("w1", () -> {
            restart.cancel();
            started.countDown();
        });
        assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();
    }
}
