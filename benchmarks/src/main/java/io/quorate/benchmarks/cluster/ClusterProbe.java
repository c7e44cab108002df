package io.quorate.benchmarks.cluster;

import io.quorate.platform.threads.Pause;
import io.quorate.transfer.admin.Http;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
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

    /**
     * Starts an operation, and polls once a second until it is done. The command line's JVM or more frequent polls would
     * take more CPU from the clients than the operation does.
     */
    void perform(String target, Map<String, Object> request, Duration timeout, BooleanSupplier done) {
        Optional<String> json = Optional.of(JsonMapper.shared().writeValueAsString(request));
        Http.Reply reply = http.send(controller, new Http.Request("POST", target, json), REQUEST_TIMEOUT);
        if (!reply.isSuccess()) {
            throw new IllegalStateException("POST " + target + " failed: " + reply);
        }
        poll(target, timeout, done);
    }

    /** Tests a condition once a second until it holds. */
    static void poll(String operation, Duration timeout, BooleanSupplier done) {
        for (long polls = 0; !done.getAsBoolean(); polls++) {
            if (polls == timeout.toSeconds() || !Pause.millis(1_000)) {
                throw new IllegalStateException("%s has not finished after %d s.".formatted(operation, polls));
            }
        }
    }

    /** Whether the backup has a restore point, which needs a full backup of every partition. */
    boolean isBackedUp() {
        return get("/admin/backup").path("backup").hasNonNull("newest");
    }

    private JsonNode get(String target) {
        Http.Reply reply = http.get(controller, target, REQUEST_TIMEOUT);
        return reply.isSuccess() ? reply.json() : JsonMapper.shared().createObjectNode();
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
