package io.quorate.acceptance.harness;

import io.quorate.core.cluster.LoopId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The status of a cluster, as a controller reports it. A worker with several loops counts as one.
 *
 * @param workers the response of {@code GET /workers}
 * @param partitions the response of {@code GET /partitions}
 */
public record ClusterStatus(JsonNode workers, JsonNode partitions) {
    /** The status while no controller responds. */
    public static final ClusterStatus UNKNOWN = new ClusterStatus(MissingNode.getInstance(), MissingNode.getInstance());

    private static final int MAX_DESCRIBED = 16;

    /**
     * @param incarnation increases at every startup
     * @param replicas the number of its replicas
     */
    public record Worker(String status, long incarnation, int replicas) {}

    /** Returns the worker, if it is registered. */
    public Optional<Worker> worker(String id) {
        return workers.path("workers")
                .valueStream()
                .filter(each -> text(each, "id").equals(id))
                .map(each -> new Worker(
                        text(each, "status"),
                        each.path("incarnation").asLong(0),
                        each.path("holds").asInt(0)))
                .findFirst();
    }

    /** Returns the degraded workers with their causes. */
    public Map<String, String> degraded() {
        return workers.path("workers")
                .valueStream()
                .filter(each -> each.has("degraded"))
                .collect(Collectors.toMap(each -> text(each, "id"), each -> text(each, "degraded")));
    }

    /** Returns the leader of each partition that has one. */
    public Map<Integer, String> leaders() {
        return partitions
                .path("partitions")
                .valueStream()
                .filter(each -> !text(each, "leader").isEmpty())
                .collect(Collectors.toMap(each -> each.path("partition").asInt(), each -> process(each, "leader")));
    }

    /** Returns the workers with a full replica of a partition. */
    public List<String> replicas(int partition) {
        return partitions
                .path("partitions")
                .valueStream()
                .filter(each -> each.path("partition").asInt() == partition)
                .flatMap(each -> each.path("replicas").valueStream())
                .map(replica -> process(replica, "worker"))
                .toList();
    }

    /** Returns a member of the partitions' summary, or -1 if it is missing. */
    public int count(String member) {
        return partitions.path("summary").path(member).asInt(-1);
    }

    public boolean isHealthy(int minWorkers) {
        return problem(minWorkers).isEmpty();
    }

    /** Returns empty if enough workers are up, every partition has a leader and all its replicas, and none is moving. */
    public Optional<String> problem(int minWorkers) {
        if (count("partitions") < 0) {
            return Optional.of("no controller responds");
        }
        if (count("partitions") == 0
                || leaders().size() != count("partitions")
                || Stream.of("underReplicated", "leaderless", "moving").anyMatch(member -> count(member) != 0)) {
            return Optional.of(describePartitions());
        }
        long up = workers.path("workers")
                .valueStream()
                .filter(each -> text(each, "status").equals("up")
                        && LoopId.of(text(each, "id")).isFirst())
                .count();
        return up < minWorkers ? Optional.of(up + " workers are up") : Optional.empty();
    }

    private String describePartitions() {
        return partitions
                .path("partitions")
                .valueStream()
                .filter(each -> !text(each, "detail").isEmpty())
                .limit(MAX_DESCRIBED)
                .map(each -> "partition %s (leader %s, lags %s, snapshots %s): %s; "
                        .formatted(
                                each.path("partition"),
                                each.path("leader"),
                                each.findValues("lag"),
                                each.findValues("snapshotPercent"),
                                text(each, "detail")))
                .collect(Collectors.joining("", "", partitions.path("summary").toString()));
    }

    private static String process(JsonNode object, String member) {
        return LoopId.processOf(text(object, member)).id();
    }

    private static String text(JsonNode object, String member) {
        return object.path(member).asString("");
    }
}
