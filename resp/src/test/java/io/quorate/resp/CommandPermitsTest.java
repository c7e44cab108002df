package io.quorate.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class CommandPermitsTest {
    private final Deque<Runnable> turns = new ArrayDeque<>();
    private final Deque<Runnable> timers = new ArrayDeque<>();
    private final CommandPermits permits =
            new CommandPermits(2, () -> 5, turns::addLast, (_, step) -> timers.addLast(step));
    private final List<String> called = new ArrayList<>();

    private void comes(String name) {
        if (permits.isFull()) {
            permits.await(() -> {
                called.add(name);
                permits.adjust(1);
            });
        } else {
            permits.adjust(1);
        }
    }

    private void runTurns() {
        while (!turns.isEmpty()) {
            turns.removeFirst().run();
        }
    }

    @Test
    void waitersAreWokenInOrderAsPermitsAreReleased() {
        List.of("a", "b", "c", "d", "e").forEach(this::comes);
        runTurns();
        assertThat(called).isEmpty();

        permits.adjust(-1);
        assertThat(called).as("not during another command's step").isEmpty();
        runTurns();
        assertThat(called).containsExactly("c");

        permits.adjust(-2);
        runTurns();
        assertThat(called).containsExactly("c", "d", "e");
        assertThat(permits.isFull()).isTrue();
    }

    @Test
    void aWaiterThatAcquiresNothingLeavesThePermitToTheNext() {
        permits.adjust(2);
        permits.await(() -> called.add("has closed"));
        comes("b");
        permits.adjust(-1);
        runTurns();
        assertThat(called).containsExactly("has closed", "b");
    }

    @Test
    void aShareIsOneCommandAtLeastAndWaitsOnlyForAPause() {
        permits.adjust(2);
        assertThat(permits.isWithinShare(0)).isTrue();
        assertThat(permits.isWithinShare(1)).isFalse();

        long now = System.nanoTime();
        permits.charge(now, now + 30_000_000);
        assertThat(permits.isWithinShare(0)).isFalse();
        Runnable closed = () -> called.add("has closed");
        permits.await(() -> comes("beyond its share"));
        permits.await(closed);
        permits.await(() -> called.add("within its share"));
        permits.cancel(closed);
        timers.removeFirst().run();
        assertThat(called).containsExactly("within its share");

        permits.adjust(-1);
        runTurns();
        assertThat(called).containsExactly("within its share", "beyond its share");
    }

    @Test
    void dispatchingPausesOnceItCrowdsOutOtherWork() {
        long millis = 1_000_000;
        long now = System.nanoTime();
        for (int command = 0; command < 100; command++, now += 10 * millis) {
            permits.charge(now, now + 5 * millis);
        }
        assertThat(permits.isFull()).isFalse();

        permits.charge(now, now + 15 * millis);
        permits.charge(now + 15 * millis, now + 30 * millis);
        assertThat(permits.isFull()).isTrue();
        AtomicBoolean hasResumed = new AtomicBoolean();
        permits.await(() -> hasResumed.set(true));
        timers.removeFirst().run();
        assertThat(hasResumed).isTrue();
    }
}
