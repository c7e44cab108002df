package io.quorate.cli.command.admin;

import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Tells from what is left of a drain, again and again, how long it will take at the pace so far. */
final class DrainProgress {
    /** The controller's estimates of what is left, which weigh bytes and partitions: the greatest, and the last. */
    private long greatestMillis = -1;

    private long lastMillis = Long.MAX_VALUE;
    private long begunMillis;

    /** A line if less is left than at the last look. */
    Optional<String> take(JsonNode plan, long nowMillis) {
        long estimate = plan.path("millis").asLong(0);
        if (estimate > greatestMillis) {
            greatestMillis = estimate;
            begunMillis = nowMillis;
        }
        boolean moved = estimate < lastMillis;
        lastMillis = estimate;
        long leftMillis = estimate == greatestMillis
                ? estimate
                : (nowMillis - begunMillis) * estimate / (greatestMillis - estimate);
        int steps = plan.path("steps").size();
        return moved && steps > 0
                ? Optional.of(steps + (steps == 1 ? " partition" : " partitions") + " left: "
                        + PlanText.work(plan.path("bytes").asLong(0), leftMillis))
                : Optional.empty();
    }
}
