package io.quorate.acceptance.torture.cluster;

import io.quorate.core.cluster.LoopId;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * The partition status as reported by a controller.
 *
 * @param leaders the leader of each partition that has one
 * @param replicas the workers with a full replica of each partition
 * @param problem a description of what is unhealthy; empty if the cluster is healthy
 */
public record PartitionHealth(Map<Integer, String> leaders, Map<Integer, Set<String>> replicas, String problem) {
    public static final PartitionHealth UNKNOWN = new PartitionHealth(Map.of(), Map.of(), "no controller responds");

    /** Parses the response of {@code GET /partitions}. */
    static PartitionHealth of(JsonNode document) {
        Map<Integer, String> leaders = new TreeMap<>();
        Map<Integer, Set<String>> replicas = new TreeMap<>();
        for (JsonNode each : document.path("partitions")) {
            int partition = each.path("partition").asInt(-1);
            String leader = each.path("leader").asString("");
            if (!leader.isEmpty()) {
                leaders.put(partition, LoopId.processOf(leader).id());
            }
            Set<String> workers = new TreeSet<>();
            for (JsonNode replica : each.path("replicas")) {
                workers.add(
                        LoopId.processOf(replica.path("worker").asString("")).id());
            }
            replicas.put(partition, workers);
        }
        JsonNode summary = document.path("summary");
        boolean healthy = replicas.size() == RunPlan.PARTITIONS
                && leaders.size() == RunPlan.PARTITIONS
                && isZero(summary, "underReplicated")
                && isZero(summary, "leaderless")
                && isZero(summary, "moving");
        return new PartitionHealth(leaders, replicas, healthy ? "" : describeProblems(document));
    }

    private static boolean isZero(JsonNode summary, String member) {
        return summary.path(member).asInt(-1) == 0;
    }

    private static String describeProblems(JsonNode document) {
        StringBuilder text = new StringBuilder();
        for (JsonNode each : document.path("partitions")) {
            if (!each.path("detail").asString("").isEmpty()) {
                text.append("partition %s (leader %s, lags %s, snapshots %s): %s; "
                        .formatted(
                                each.path("partition"),
                                each.path("leader"),
                                each.path("replicas").findValues("lag"),
                                each.path("replicas").findValues("snapshotPercent"),
                                each.path("detail").asString("")));
            }
        }
        return text.append(document.path("summary")).toString();
    }

    /** Whether every partition has a leader and all its replicas, and no replica is moving. */
    public boolean isHealthy() {
        return problem.isEmpty();
    }

    /** Returns the partitions led by any of these workers. */
    public Set<Integer> ledBy(Set<String> workers) {
        Set<Integer> led = new TreeSet<>();
        leaders.forEach((partition, leader) -> {
            if (workers.contains(leader)) {
                led.add(partition);
            }
        });
        return led;
    }
}
