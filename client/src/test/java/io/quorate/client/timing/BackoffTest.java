package io.quorate.client.timing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.client.http.WireReply;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private static final Backoff RULE = new Backoff(20, 500);
    private static final double MOST = Math.nextDown(1.0);

    @Test
    void thePauseDoublesUpToItsCap() {
        assertThat(RULE.pauseMillis(1, 0, 0)).isEqualTo(10);
        assertThat(RULE.pauseMillis(2, 0, 0)).isEqualTo(20);
        assertThat(RULE.pauseMillis(3, 0, 0)).isEqualTo(40);
        assertThat(RULE.pauseMillis(6, 0, 0)).isEqualTo(250);
        assertThat(RULE.pauseMillis(1_000_000, 0, 0)).isEqualTo(250);
    }

    @Test
    void jitterSpreadsThePauseOverItsUpperHalf() {
        assertThat(RULE.pauseMillis(3, 0, 0)).isEqualTo(40);
        assertThat(RULE.pauseMillis(3, 0, 0.5)).isEqualTo(60);
        assertThat(RULE.pauseMillis(3, 0, MOST)).isBetween(79L, 80L);
    }

    @Test
    void thePauseIsNeverShorterThanRetryAfter() {
        assertThat(RULE.pauseMillis(1, 1_000, 0)).isEqualTo(1_010);
    }

    @Test
    void retryAfterIsParsedAsSeconds() {
        assertThat(Backoff.retryAfterMillis(response("2"))).isEqualTo(2_000);
        assertThat(Backoff.retryAfterMillis(response("soon"))).isZero();
        assertThat(Backoff.retryAfterMillis(response("9999999999"))).isZero();
        assertThat(Backoff.retryAfterMillis(new WireReply.Lost("gone"))).isZero();
    }

    private static WireReply response(String retryAfter) {
        return new WireReply.Response(503, name -> Optional.of(retryAfter), Bytes.EMPTY);
    }
}
