package io.quorate.benchmarks.cluster;

import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * How a cluster stands, as its controller says.
 *
 * @param workers the answer of {@code GET /workers}
 * @param partitions the answer of {@code GET /partitions}
 */
record ClusterStatus(JsonNode workers, JsonNode partitions) {
    /** A worker as the controller sees it, if it was ever heard. */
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
     * @param starts how often it was started
     * @param holds replicas on it
     */
    record Worker(String status, long starts, int holds) {
        boolean isUp() {
            return status.equals("up");
        }
    }

    /** Whether so many workers are up and every partition has its leader and all its replicas, and none moves. */
    boolean isHealthy(int workersWanted) {
        int up = 0;
        for (JsonNode each : workers.path("workers")) {
            up += each.path("status").asString("").equals("up") ? 1 : 0;
        }
        return up >= workersWanted
                && partitionCount() > 0
                && count("underReplicated") == 0
                && count("leaderless") == 0
                && count("moving") == 0;
    }

    /** How many partitions there are. */
    int partitionCount() {
        return Math.max(0, count("partitions"));
    }

    /** Who leads the partition, if somebody does. */
    Optional<String> leader(int partition) {
        for (JsonNode each : partitions.path("partitions")) {
            if (each.path("partition").asInt(-1) == partition) {
                return Optional.of(each.path("leader").asString("")).filter(id -> !id.isEmpty());
            }
        }
        return Optional.empty();
    }

    /** The summary in words, for whoever waited in vain. */
    String summary() {
        return partitions.path("summary").toString();
    }

    private int count(String member) {
        return partitions.path("summary").path(member).asInt(-1);
    }
}
