package io.quorate.benchmarks.cluster;

import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The status of a cluster, as reported by its controller.
 *
 * @param workers the response of {@code GET /workers}
 * @param partitions the response of {@code GET /partitions}
 */
record ClusterStatus(JsonNode workers, JsonNode partitions) {
    /** Returns the worker, if it is registered. */
    Optional<Worker> worker(String id) {
        for (JsonNode each : workers.path("workers")) {
            if (each.path("id").asString("").equals(id)) {
                return Optional.of(new Worker(
                        each.path("status").asString(""),
                        each.path("incarnation").asLong(0),
                        each.path("holds").asInt(0)));
            }
        }
        return Optional.empty();
    }

    /**
     * A worker.
     *
     * @param incarnation increases at every startup
     * @param replicas the number of its replicas
     */
    record Worker(String status, long incarnation, int replicas) {}

    /** Whether at least this many workers are up and all partitions are healthy. */
    boolean isHealthy(int minWorkers) {
        int up = 0;
        for (JsonNode each : workers.path("workers")) {
            up += each.path("status").asString("").equals("up") ? 1 : 0;
        }
        return up >= minWorkers
                && partitionCount() > 0
                && count("underReplicated") == 0
                && count("leaderless") == 0
                && count("moving") == 0;
    }

    int partitionCount() {
        return Math.max(0, count("partitions"));
    }

    /** Returns the partition's leader, if any. */
    Optional<String> leader(int partition) {
        for (JsonNode each : partitions.path("partitions")) {
            if (each.path("partition").asInt(-1) == partition) {
                return Optional.of(each.path("leader").asString("")).filter(id -> !id.isEmpty());
            }
        }
        return Optional.empty();
    }

    /** Returns the partition summary, for a timeout message. */
    String summary() {
        return partitions.path("summary").toString();
    }

    private int count(String member) {
        return partitions.path("summary").path(member).asInt(-1);
    }
}
