package io.quorate.benchmarks.cluster;

import io.quorate.cli.Pause;
import io.quorate.cli.client.Http;
import java.time.Duration;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Asks the controller of a cluster how it stands. Thread-safe. */
final class ClusterProbe implements AutoCloseable {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final long POLL_MILLIS = 50;

    private final String controller;
    private final Http http = new Http();

    /**
     * @param controller its HTTP address
     */
    ClusterProbe(String controller) {
        this.controller = controller;
    }

    /** How everything stands now; when the controller does not answer, nothing is known of anything. */
    ClusterStatus status() {
        return new ClusterStatus(get("/workers"), get("/partitions"));
    }

    private JsonNode get(String target) {
        return http.get(controller, target, REQUEST_TIMEOUT) instanceof Http.Reply.Response answered
                        && answered.isSuccess()
                ? answered.json()
                : new JsonMapper().createObjectNode();
    }

    /**
     * Waits for a condition.
     *
     * @param description in words that follow "not"
     * @return how things stood when it held
     * @throws IllegalStateException when it does not hold by then
     */
    ClusterStatus await(String description, Duration limit, Predicate<ClusterStatus> condition) {
        long deadlineNanos = System.nanoTime() + limit.toNanos();
        ClusterStatus now = status();
        while (!condition.test(now)) {
            if (System.nanoTime() - deadlineNanos > 0 || !Pause.millis(POLL_MILLIS)) {
                throw new IllegalStateException("The cluster is not %s after %d s: %s."
                        .formatted(description, limit.toSeconds(), now.summary()));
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
