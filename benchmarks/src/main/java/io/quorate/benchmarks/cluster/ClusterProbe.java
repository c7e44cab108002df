package io.quorate.benchmarks.cluster;

import io.quorate.cli.Pause;
import io.quorate.cli.client.Http;
import java.time.Duration;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Polls a cluster's controller for its status. Thread-safe. */
final class ClusterProbe implements AutoCloseable {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final long POLL_MILLIS = 50;

    private final String controller;
    private final Http http = new Http();

    /**
     * @param controller the controller's HTTP address
     */
    ClusterProbe(String controller) {
        this.controller = controller;
    }

    /** Returns the current status, which is empty if the controller does not respond. */
    ClusterStatus status() {
        return new ClusterStatus(get("/workers"), get("/partitions"));
    }

    private JsonNode get(String target) {
        return http.get(controller, target, REQUEST_TIMEOUT) instanceof Http.Reply.Response response
                        && response.isSuccess()
                ? response.json()
                : new JsonMapper().createObjectNode();
    }

    /**
     * Returns the first status that meets a condition.
     *
     * @param description completes "The cluster is not ..."
     * @throws IllegalStateException on timeout
     */
    ClusterStatus await(String description, Duration timeout, Predicate<ClusterStatus> condition) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        ClusterStatus now = status();
        while (!condition.test(now)) {
            if (System.nanoTime() - deadlineNanos > 0 || !Pause.millis(POLL_MILLIS)) {
                throw new IllegalStateException("The cluster is not %s after %d s: %s."
                        .formatted(description, timeout.toSeconds(), now.summary()));
            }
            now = status();
        }
        return now;
    }

    @Override
    public void close() {
        http.close();
    }
}
