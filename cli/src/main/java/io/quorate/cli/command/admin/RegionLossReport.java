package io.quorate.cli.command.admin;

import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.core.cluster.Zones;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** What the loss of each region would cost. */
final class RegionLossReport {
    private RegionLossReport() {}

    /** By region; none unless there are several. */
    static Map<String, JsonNode> plans(ClusterClient client, JsonNode workers) {
        List<String> regions = workers.valueStream()
                .map(worker -> Zones.region(worker.path("zone").asString("")))
                .filter(region -> !region.isEmpty())
                .distinct()
                .toList();
        Map<String, JsonNode> plans = new TreeMap<>();
        try {
            for (String region : regions.size() > 1 ? regions : List.<String>of()) {
                plans.put(region, PlanText.ask(client, "lostZone", region));
            }
        } catch (RequestFailedException olderRelease) {
            plans.clear();
        }
        return plans;
    }

    static String text(Map<String, JsonNode> plans) {
        StringBuilder text = new StringBuilder();
        plans.forEach((region, plan) -> text.append("%nif region %s is lost: %s".formatted(region, cost(plan))));
        return plans.isEmpty()
                ? ""
                : text + "%nif most controllers are lost with it, no leader or replica is replaced".formatted();
    }

    private static String cost(JsonNode plan) {
        return Stream.of(
                        waiting(plan, "wait-for-copy", "a replica is copied"),
                        waiting(plan, "wait-for-workers", "it returns or other workers take its place"),
                        waiting(plan, "wait-for-return", "it returns, or a salvage gives up their last writes"))
                .flatMap(Optional::stream)
                .reduce((some, next) -> some + "; " + next)
                .orElse("all partitions go on, and no write is lost");
    }

    private static Optional<String> waiting(JsonNode plan, String writes, String until) {
        long count = plan.path("steps")
                .valueStream()
                .filter(step -> step.path("writes").asString("").equals(writes))
                .count();
        return Optional.of(count + " of " + plan.path("partitions") + " partitions wait until " + until)
                .filter(_ -> count > 0);
    }
}
