package io.quorate.cli.command.admin;

import static io.quorate.cli.command.AdminSamples.list;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.controller.AdminApi;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClockWarningsTest {
    private static final String EVENTS = """
        [{"time": "2030-01-01T09:00:00Z", "kind": "stepped", "what": "first step", "why": "harmless"},
         {"time": "2030-01-01T10:00:00Z", "kind": "stepped", "what": "second step", "why": "harmless"},
         {"time": "2030-01-01T10:00:01Z", "kind": "elected", "what": "w1 is elected", "why": ""}]\
        """;

    private static List<String> warnings(String workers, String events, String now) {
        return ClockWarnings.of(
                list(workers, AdminApi.Worker.class), list(events, AdminApi.Event.class), Instant.parse(now));
    }

    @Test
    void aLiveWorkerWithClockSkewIsReported() {
        String workers = """
            [{"id": "w1", "status": "up", "clockSkewMillis": -900},
             {"id": "w2", "status": "up", "clockSkewMillis": -3600002},
             {"id": "w3", "status": "down", "clockSkewMillis": 5000}]\
            """;
        assertThat(warnings(workers, "[]", "2030-01-01T10:00:00Z"))
                .singleElement()
                .asString()
                .startsWith("clock skew: the clock of worker w2 is 1h behind the controller's: synchronize");
    }

    @Test
    void theLastStepIsShownForAnHour() {
        assertThat(warnings("[]", EVENTS, "2030-01-01T10:59:00Z"))
                .containsExactly("clock step: at 2030-01-01T10:00:00Z second step: harmless");
        assertThat(warnings("[]", EVENTS, "2030-01-01T11:01:00Z")).isEmpty();
    }
}
