package io.quorate.client.routing;

import static io.quorate.client.routing.RefreshThrottle.FIRST_PAUSE_NANOS;
import static io.quorate.client.routing.RefreshThrottle.MAX_PAUSE_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RefreshThrottleTest {
    private final RefreshThrottle rule = new RefreshThrottle();

    @Test
    void oneFetchAtATime() {
        assertThat(rule.tryStart(0)).isTrue();
        assertThat(rule.tryStart(MAX_PAUSE_NANOS * 5)).isFalse();
        rule.finished(0, true);
        assertThat(rule.tryStart(MAX_PAUSE_NANOS * 5)).isTrue();
    }

    @Test
    void thePauseDoublesWhileTheMapIsUnchangedAndResetsAfterAChange() {
        long now = Long.MAX_VALUE - MAX_PAUSE_NANOS; // monotonic time may overflow
        for (long pause = FIRST_PAUSE_NANOS * 2; pause < MAX_PAUSE_NANOS; pause *= 2) {
            now = fetchAfterPause(now, pause, false);
        }
        now = fetchAfterPause(now, MAX_PAUSE_NANOS, false);
        now = fetchAfterPause(now, MAX_PAUSE_NANOS, false);
        fetchAfterPause(now, FIRST_PAUSE_NANOS, true);
    }

    private long fetchAfterPause(long now, long pause, boolean news) {
        assertThat(rule.tryStart(now)).isTrue();
        rule.finished(now, news);
        assertThat(rule.tryStart(now + pause - 1))
                .as("before a pause of %d", pause)
                .isFalse();
        return now + pause;
    }
}
