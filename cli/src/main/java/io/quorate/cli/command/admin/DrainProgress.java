package io.quorate.cli.command.admin;

import io.quorate.http.controller.AdminApi;
import java.util.Optional;

/** Estimates the remaining time of a drain from its observed rate. */
final class DrainProgress {
    /** The controller's estimates weigh bytes and partitions, so they serve as the measure of remaining work. */
    private long maxEstimateMillis = -1;

    private long lastEstimateMillis = Long.MAX_VALUE;
    private long startMillis;

    /** Returns a progress line if less work remains than at the previous call. */
    Optional<String> update(AdminApi.Plan plan, long nowMillis) {
        long estimate = plan.millis();
        if (estimate > maxEstimateMillis) {
            maxEstimateMillis = estimate;
            startMillis = nowMillis;
        }
        boolean progressed = estimate < lastEstimateMillis;
        lastEstimateMillis = estimate;
        long leftMillis = estimate == maxEstimateMillis
                ? estimate
                : (nowMillis - startMillis) * estimate / (maxEstimateMillis - estimate);
        int steps = plan.steps().size();
        return progressed && steps > 0
                ? Optional.of(steps + (steps == 1 ? " partition" : " partitions") + " left: "
                        + PlanText.work(plan.bytes(), leftMillis))
                : Optional.empty();
    }
}
