package io.quorate.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class PollingTest {
    @Test
    void theFirstAcceptedValueIsReturned() {
        AtomicInteger polls = new AtomicInteger();

        int value = Polling.value(Duration.ofHours(1), Duration.ZERO, polls::incrementAndGet, each -> each >= 3);

        assertThat(value).isEqualTo(3);
    }

    @Test
    void aTimeoutIsNeverASuccess() {
        assertThat(Polling.until(Duration.ZERO, () -> false)).isFalse();
        assertThat(Polling.untilSolved(Duration.ZERO, () -> Optional.of("no leader")))
                .contains("no leader");
        assertThatThrownBy(() -> Polling.require("a leader", Duration.ZERO, Duration.ZERO, () -> false))
                .hasMessage("Waited 0 s for a leader.");
    }
}
