package io.quorate.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class WriteTrackerTest {
    private final WriteTracker tracker = new WriteTracker(1, 1);

    @Test
    void anAcknowledgedWriteMustBeReadable() {
        Request first = begun();
        assertThat(tracker.oldest(0)).isZero();
        tracker.acknowledged(first);
        assertThat(tracker.oldest(0)).isEqualTo(first.stamp);
        Request second = begun();
        tracker.acknowledged(second);
        assertThat(tracker.oldest(0)).isEqualTo(second.stamp);
    }

    @Test
    void writesThatOverlapMayTakeEffectInAnyOrder() {
        Request first = begun();
        Request second = begun();
        tracker.acknowledged(second);
        tracker.acknowledged(first);
        assertThat(tracker.oldest(0)).isEqualTo(first.stamp);
        Request third = begun();
        tracker.acknowledged(third);
        assertThat(tracker.oldest(0)).isEqualTo(third.stamp);
    }

    @Test
    void aWriteWithAnUnknownOutcomeMayTakeEffectLater() {
        Request unknown = begun();
        Request later = begun();
        tracker.acknowledged(later);
        assertThat(tracker.oldest(0)).isEqualTo(unknown.stamp);
    }

    @Test
    void stampsIncreaseAcrossRuns() {
        Request now = begun();
        WriteTracker next = new WriteTracker(1, 2);
        Request then = new Request();
        next.started(then);
        assertThat(then.stamp).isGreaterThan(now.stamp);
    }

    private Request begun() {
        Request request = new Request();
        tracker.started(request);
        return request;
    }
}
