package io.quorate.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.call.SessionSequence.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Test;

/** The allocation of sequence numbers in a session. */
class SessionSequenceTest {

    private final SessionSequence numbers = new SessionSequence("5-3-1", 60_000, 0);

    private Slot next() {
        return numbers.next(0).orElseThrow();
    }

    @Test
    void lowestIsTheFirstPendingSequenceNumber() {
        Slot first = next();
        Slot second = next();
        assertThat(second.writeId()).isEqualTo("5-3-1; sequence=2; lowest=1");
        numbers.complete(second, true);
        assertThat(next().writeId()).isEqualTo("5-3-1; sequence=3; lowest=1");
        numbers.complete(first, false);
        assertThat(next().writeId()).isEqualTo("5-3-1; sequence=4; lowest=3");
    }

    @Test
    void aFullWindowRequiresAnotherSession() {
        Slot first = next();
        for (int i = 1; i < SessionSequence.MAX_WINDOW; i++) {
            numbers.complete(next(), true);
        }
        assertThat(numbers.next(0)).isEmpty();
        numbers.complete(first, true);
        assertThat(numbers.next(0)).isPresent();
    }

    @Test
    void concurrentWritesGetDistinctSequenceNumbers() throws InterruptedException {
        Set<Long> taken = new ConcurrentSkipListSet<>();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            threads.add(Thread.ofPlatform().start(() -> {
                for (int write = 0; write < 1_000; write++) {
                    numbers.next(0).ifPresent(number -> {
                        assertThat(taken.add(number.sequence())).isTrue();
                        numbers.complete(number, true);
                    });
                }
            }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        Slot last = next();
        assertThat(last.sequence()).isEqualTo(taken.size() + 1);
        assertThat(last.writeId()).endsWith("lowest=" + last.sequence());
    }
}
