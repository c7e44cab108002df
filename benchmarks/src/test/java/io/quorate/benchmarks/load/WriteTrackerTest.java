package io.quorate.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class WriteTrackerTest {
    private final WriteTracker ledger = new WriteTracker(1, 1);

    @Test
    void anAcknowledgedWriteMustBeReadable() {
        Request first = begun();
        assertThat(ledger.oldest(0)).isZero();
        ledger.acknowledged(first);
        assertThat(ledger.oldest(0)).isEqualTo(first.stamp);
        Request second = begun();
        ledger.acknowledged(second);
        assertThat(ledger.oldest(0)).isEqualTo(second.stamp);
    }

    @Test
    void writesThatOverlapMayTakeEffectInAnyOrder() {
        Request first = begun();
        Request second = begun();
        ledger.acknowledged(second);
        ledger.acknowledged(first);
        assertThat(ledger.oldest(0)).isEqualTo(first.stamp);
        Request third = begun();
        ledger.acknowledged(third);
        assertThat(ledger.oldest(0)).isEqualTo(third.stamp);
    }

    @Test
    void aWriteWithAnUnknownOutcomeMayTakeEffectLater() {
        Request unknown = begun();
        Request later = begun();
        ledger.acknowledged(later);
        assertThat(ledger.oldest(0)).isEqualTo(unknown.stamp);
    }

    @Test
    void stampsIncreaseAcrossRuns() {
        Request now = begun();
        WriteTracker next = new WriteTracker(1, 2);
        Request then = new Request();
        next.started(then);
        assertThat(then.stamp).isGreaterThan(now.stamp);
    }

    @Test
    void keysCanBeInserted() {
        assertThat(ledger.insert()).isEqualTo(1);
        assertThat(ledger.insert()).isEqualTo(2);
        assertThat(ledger.keys()).isEqualTo(3);
        assertThat(ledger.oldest(2)).isZero();
    }

    private Request begun() {
        Request request = new Request();
        ledger.started(request);
        return request;
    }
}
