package io.quorate.cli.command.admin;

import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.core.cluster.SteadyClock;
import io.quorate.core.controller.liveness.ClockEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** The lines of {@code quorate status} about clocks that differ or were stepped. */
final class ClockWarnings {
    /** How long a step is shown. It needs no action, so the warning has to end by itself. */
    private static final Duration STEP_SHOWN = Duration.ofHours(1);

    private ClockWarnings() {}

    /** @param workers the array of {@code GET /workers} */
    static List<String> of(ClusterClient client, JsonNode workers) {
        return of(workers, events(client), Instant.now());
    }

    static List<String> of(JsonNode workers, JsonNode events, Instant now) {
        List<String> lines = new ArrayList<>();
        for (JsonNode worker : workers) {
            long skewMillis = worker.path("clockSkewMillis").asLong(0);
            if (worker.path("status").asString("").equals("up")
                    && Math.abs(skewMillis) > SteadyClock.TOLERANCE_MILLIS) {
                lines.add("clock skew: " + ClockEvents.skew(worker.path("id").asString(""), skewMillis) + ": "
                        + ClockEvents.SKEW_ADVICE);
            }
        }
        events.valueStream()
                .filter(event -> event.path("kind").asString("").equals("stepped"))
                .reduce((_, later) -> later)
                .filter(event -> Instant.parse(event.path("time").asString())
                        .plus(STEP_SHOWN)
                        .isAfter(now))
                .ifPresent(event -> lines.add("clock step: at %s %s: %s"
                        .formatted(
                                event.path("time").asString(),
                                event.path("what").asString(""),
                                event.path("why").asString(""))));
        return lines;
    }

    /** The rest of the status is still useful if the controller does not answer with events. */
    private static JsonNode events(ClusterClient client) {
        try {
            return client.controller("/ui/api/events").path("events");
        } catch (RequestFailedException unavailable) {
            return MissingNode.getInstance();
        }
    }
}
