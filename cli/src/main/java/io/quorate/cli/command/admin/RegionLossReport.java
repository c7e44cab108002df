package io.quorate.cli.command.admin;

import io.quorate.core.cluster.Zones;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.AdminApi.Plan;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The lines of {@code quorate status} that predict the effect of losing each region. */
final class RegionLossReport {
    private RegionLossReport() {}

    /** Returns a plan for each region; empty unless there are several regions. */
    static Map<String, Plan> plans(AdminClient admin, List<AdminApi.Worker> workers) {
        List<String> regions = workers.stream()
                .map(worker -> Zones.region(worker.zone()))
                .filter(region -> !region.isEmpty())
                .distinct()
                .toList();
        Map<String, Plan> plans = new TreeMap<>();
        try {
            for (String region : regions.size() > 1 ? regions : List.<String>of()) {
                plans.put(region, admin.plan("lostZone", region));
            }
        } catch (RequestFailedException unavailable) {
            plans.clear();
        }
        return plans;
    }

    static List<String> lines(Map<String, Plan> plans) {
        List<String> lines = new ArrayList<>();
        plans.forEach((region, plan) -> lines.add("if region " + region + " is lost: " + impact(plan)));
        if (!plans.isEmpty()) {
            lines.add("if a majority of the controllers is lost with it, there is no failover or re-replication");
        }
        return lines;
    }

    private static String impact(Plan plan) {
        return Stream.of(
                        blocked(plan, "wait-for-copy", "a replica is copied"),
                        blocked(plan, "wait-for-workers", "it returns or other workers replace it"),
                        blocked(plan, "wait-for-return", "it returns, or a salvage discards their last writes"))
                .flatMap(Optional::stream)
                .reduce((some, next) -> some + "; " + next)
                .orElse("all partitions stay available, and no write is lost");
    }

    private static Optional<String> blocked(Plan plan, String writes, String until) {
        long count = plan.steps().stream()
                .filter(step -> step.writes().equals(writes))
                .count();
        return Optional.of(count + " of " + plan.partitions() + " partitions wait until " + until)
                .filter(_ -> count > 0);
    }
}
