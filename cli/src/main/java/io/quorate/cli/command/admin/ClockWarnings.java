package io.quorate.cli.command.admin;

import io.quorate.core.cluster.SteadyClock;
import io.quorate.core.controller.liveness.ClockEvents;
import io.quorate.http.controller.AdminApi;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The clock skew and clock step warnings of {@code quorate status}. */
final class ClockWarnings {
    static final String STEP = "clock step: ";

    /** How long a step is shown. It needs no action, so the warning must expire. */
    private static final Duration STEP_SHOWN = Duration.ofHours(1);

    private ClockWarnings() {}

    static List<String> of(List<AdminApi.Worker> workers, List<AdminApi.Event> events, Instant now) {
        List<String> lines = new ArrayList<>();
        for (AdminApi.Worker worker : workers) {
            if (worker.up() && Math.abs(worker.clockSkewMillis()) > SteadyClock.TOLERANCE_MILLIS) {
                lines.add("clock skew: " + ClockEvents.skew(worker.id(), worker.clockSkewMillis()) + ": "
                        + ClockEvents.SKEW_ADVICE);
            }
        }
        events.stream()
                .filter(event -> event.kind().equals("stepped"))
                .reduce((_, later) -> later)
                .filter(event -> Instant.parse(event.time()).plus(STEP_SHOWN).isAfter(now))
                .ifPresent(
                        event -> lines.add(STEP + "at %s %s: %s".formatted(event.time(), event.what(), event.why())));
        return lines;
    }
}
