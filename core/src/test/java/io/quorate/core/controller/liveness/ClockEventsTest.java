package io.quorate.core.controller.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.cluster.Now;
import io.quorate.core.port.ClusterEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClockEventsTest {
    private static final long HOUR = 3_600_000;

    private final ClockEvents events = new ClockEvents("c1", at(0, 0));
    private final WorkerTracker worker = new WorkerTracker("w1", 100, at(0, 0));

    private static Now at(long seconds, long errorMillis) {
        return new Now(seconds * 1_000 * Now.NANOS_PER_MILLI, 10 * HOUR + seconds * 1_000 + errorMillis);
    }

    private List<String> check(Now now, long skewMillis) {
        worker.condition = WorkerTracker.Condition.UP;
        worker.skewMillis = skewMillis;
        return events.check(List.of(worker), now).stream()
                .map(ClusterEvent::what)
                .toList();
    }

    @Test
    void aStepOfAllClocksTogetherIsReportedOnce() {
        assertThat(check(at(1, -HOUR), 0)).containsExactly("the clock of controller c1 was stepped back by 1h");
        assertThat(check(at(2, -HOUR), 0)).isEmpty();
    }

    @Test
    void lastingSkewIsReportedOnce() {
        assertThat(check(at(1, 0), 90_000)).isEmpty();
        assertThat(check(at(6, 0), 90_000))
                .containsExactly("the clock of worker w1 is 1m30s ahead of the controller's");
        assertThat(check(at(20, 0), 90_000)).isEmpty();
    }

    @Test
    void delayedHeartbeatsAreNotReported() {
        assertThat(check(at(1, 0), -3_000)).isEmpty();
        assertThat(check(at(3, 0), 0)).isEmpty();
        assertThat(check(at(7, 0), -3_000)).isEmpty();
    }
}
