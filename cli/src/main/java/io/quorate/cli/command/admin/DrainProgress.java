package io.quorate.cli.command.admin;

import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Tells from what is left of a drain, again and again, how long it will take at the pace so far. */
final class DrainProgress {
    /** The controller's estimates of what is left, which weigh bytes and partitions: the greatest, and the last. */
    private long maxEstimateMillis = -1;

    private long lastEstimateMillis = Long.MAX_VALUE;
    private long startMillis;

    /** A line if less is left than at the last look. */
    Optional<String> update(JsonNode plan, long nowMillis) {
        long estimate = plan.path("millis").asLong(0);
        if (estimate > maxEstimateMillis) {
            maxEstimateMillis = estimate;
            startMillis = nowMillis;
        }
        boolean moved = estimate < lastEstimateMillis;
        lastEstimateMillis = estimate;
        long leftMillis = estimate == maxEstimateMillis
                ? estimate
                : (nowMillis - startMillis) * estimate / (maxEstimateMillis - estimate);
        int steps = plan.path("steps").size();
        return moved && steps > 0
                ? Optional.of(steps + (steps == 1 ? " partition" : " partitions") + " left: "
                        + PlanText.work(plan.path("bytes").asLong(0), leftMillis))
                : Optional.empty();
    }
}
