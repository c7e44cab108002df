package io.quorate.node.metadata.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.controller.MetadataLog.Activity;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The log messages about leadership. */
class LeadershipNotifierTest {
    private static String line(boolean active, String activeController) {
        return LeadershipNotifier.line("c1", new Activity(active, 5, Optional.of(activeController)));
    }

    @Test
    void activeElectedAndStandbyHaveDistinctMessages() {
        assertThat(line(true, "c1")).isEqualTo("Controller c1 is active at epoch 5");
        assertThat(line(false, "c1")).isEqualTo("Controller c1 won the election and is becoming active");
        assertThat(line(false, "c2")).isEqualTo("Controller c1 is on standby; the elected leader is c2");
    }

    @Test
    void theMessageWithoutALeaderExplainsTheImpact() {
        assertThat(LeadershipNotifier.line("c1", new Activity(false, 5, Optional.empty())))
                .startsWith("No active controller. Workers keep serving");
    }
}
