package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.wiring.StartRefusedException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ComebackTest {
    private static final long MUCH = 1L << 30;

    private final AtomicLong free = new AtomicLong();
    private final Comeback comeback = new Comeback(free::get);

    @Test
    void aPartThatEndedOnAFullDiskStartsWhenThereIsRoomAndIsTriedUntilItDoes() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        CountDownLatch started = new CountDownLatch(1);
        comeback.await("w1", () -> {
            assertThat(free.get()).isEqualTo(MUCH);
            if (attempts.incrementAndGet() == 1) {
                throw new StartRefusedException("No space left on device");
            }
            comeback.end();
            started.countDown();
        });

        free.set(MUCH);

        assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(comeback.isAwaited()).isFalse();
    }

    @Test
    void onlyAFullDiskIsWaitedFor() {
        free.set(MUCH);
        assertThat(comeback.isPossible("an invariant did not hold")).isFalse();
        assertThat(comeback.isPossible("While appending to file: 000012.sst: No space left on device"))
                .isTrue();
        free.set(0);
        assertThat(comeback.isPossible("the disk failed")).isTrue();
    }

    @Test
    void roomThatWasMadeWhileThePartEndedCounts() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        free.set(MUCH);
        comeback.await("w1", () -> {
            comeback.end();
            started.countDown();
        });
        assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();
    }
}
