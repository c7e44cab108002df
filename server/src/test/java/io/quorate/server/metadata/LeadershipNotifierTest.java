package io.quorate.server.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.controller.MetadataLog.Activity;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a controller's log says of who is active. */
class LeadershipNotifierTest {
    private static String line(boolean active, String activeController) {
        return LeadershipNotifier.line("c1", new Activity(active, 5, Optional.of(activeController)));
    }

    @Test
    void activeElectedAndStandbyHaveDistinctMessages() {
        assertThat(line(true, "c1")).isEqualTo("Controller c1 is active, epoch 5");
        assertThat(line(false, "c1")).isEqualTo("Controller c1 is elected and takes over");
        assertThat(line(false, "c2")).isEqualTo("Controller c1 stands by; c2 is elected");
    }

    @Test
    void theMessageWithoutALeaderExplainsTheImpact() {
        assertThat(LeadershipNotifier.line("c1", new Activity(false, 5, Optional.empty())))
                .startsWith("No controller is active: workers serve on");
    }
}
