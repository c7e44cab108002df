package io.quorate.resp.execution;

import static io.quorate.resp.execution.CommitDelay.MAX_FUTILE_WAITS;
import static io.quorate.resp.execution.CommitDelay.MAX_GAP_NANOS;
import static io.quorate.resp.execution.CommitDelay.MAX_LEAD;
import static io.quorate.resp.execution.CommitDelay.MIN_IDLE_NANOS;
import static io.quorate.resp.execution.CommitDelay.SUSPENSION_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommitDelayTest {
    private final List<Runnable> timers = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();
    private CommitDelay delay = new CommitDelay((_, step) -> timers.add(step), 1, 0);
    private long nanos;

    private void write(long idleNanos, String... names) {
        for (String name : names) {
            delay.submit(() -> sent.add(name), idleNanos, nanos);
        }
    }

    @Test
    void frequentWritesOfIdleConnectionsAreSentTogether() {
        write(MIN_IDLE_NANOS, "a", "b", "c");
        assertThat(sent).containsExactly("a");

        timers.removeFirst().run();
        assertThat(sent).containsExactly("a", "b", "c");
        assertThat(timers).isEmpty();
    }

    @Test
    void rareWritesDoNotWait() {
        write(MIN_IDLE_NANOS, "a");
        nanos += MAX_GAP_NANOS;
        write(MIN_IDLE_NANOS, "b");

        assertThat(sent).containsExactly("a", "b");
    }

    @Test
    void aBusyConnectionEndsTheWaitAndItsTimerHasNoEffect() {
        write(MIN_IDLE_NANOS, "a", "b");
        write(MIN_IDLE_NANOS - 1, "busy");
        write(MIN_IDLE_NANOS, "c");
        timers.removeFirst().run();

        assertThat(sent).containsExactly("a", "b", "busy");
    }

    @Test
    void waitsThatNobodyJoinsSuspendTheDelay() {
        write(MIN_IDLE_NANOS, "first");
        for (int wait = 0; wait < MAX_FUTILE_WAITS; wait++) {
            write(MIN_IDLE_NANOS, "alone");
            timers.removeFirst().run();
        }
        write(MIN_IDLE_NANOS, "a");
        nanos += SUSPENSION_NANOS;
        write(MIN_IDLE_NANOS, "b", "c");

        assertThat(sent).endsWith("a", "b");
    }

    private void commit(int writes, long micros) {
        for (int write = 0; write < writes; write++) {
            delay.committed(micros * 1_000);
        }
    }

    @Test
    void nothingWaitsWhileMostWritesTakeLessThanHalfOfTheDelay() {
        commit(MAX_LEAD, 499);
        commit(MAX_LEAD - 1, 50_000);
        write(MIN_IDLE_NANOS, "a", "b", "c");

        assertThat(sent).containsExactly("a", "b", "c");
    }

    @Test
    void theDelayFollowsTheLatencyHoweverLongThatWasDifferent() {
        commit(100 * MAX_LEAD, 300);
        commit(MAX_LEAD, 500);
        write(MIN_IDLE_NANOS, "a", "b");
        assertThat(sent).containsExactly("a");

        commit(100 * MAX_LEAD, 500);
        commit(MAX_LEAD + 1, 300);
        write(MIN_IDLE_NANOS, "c");
        assertThat(sent).containsExactly("a", "b", "c");
    }

    @Test
    void zeroDisablesTheDelay() {
        delay = new CommitDelay((_, step) -> timers.add(step), 0, 0);
        write(MIN_IDLE_NANOS, "a", "b");

        assertThat(sent).containsExactly("a", "b");
    }
}
