package io.quorate.cli.cluster;

import io.quorate.cli.client.Http;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Queries the controllers to determine whether a cluster is ready to serve requests. */
final class ReadinessCheck {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

    private final Http http;
    private final ClusterPlan plan;
    private final Supplier<List<String>> securing;

    /** Set once the cluster has served. Securing it makes the controllers refuse the anonymous checks of this class. */
    private boolean served;

    /** @param securing advances the security setup once the cluster is serving, and returns its unmet conditions */
    ReadinessCheck(Http http, ClusterPlan plan, Supplier<List<String>> securing) {
        this.http = http;
        this.plan = plan;
        this.securing = securing;
    }

    /** Returns the unmet conditions; empty when the cluster is ready. */
    List<String> unmetConditions() {
        List<String> unmet = served ? List.of() : unmetServingConditions();
        served = unmet.isEmpty();
        return served ? securing.get() : unmet;
    }

    private List<String> unmetServingConditions() {
        List<String> unmet = new ArrayList<>();
        Optional<String> active = Optional.empty();
        for (NodePlan controller : plan.controllerNodes()) {
            Optional<JsonNode> health = json(plan.http(controller), "/health");
            if (health.isEmpty()) {
                unmet.add("controller " + controller.id() + " is not responding");
            } else if (health.get().path("active").asBoolean(false)) {
                active = Optional.of(plan.http(controller));
            }
        }
        if (active.isEmpty()) {
            unmet.add("no controller is active");
        } else {
            addWorkers(active.get(), unmet);
            addPartitions(active.get(), unmet);
        }
        return unmet;
    }

    private void addWorkers(String controller, List<String> unmet) {
        JsonNode answer = json(controller, "/workers").orElse(null);
        List<String> up = new ArrayList<>();
        if (answer != null) {
            for (JsonNode worker : answer.path("workers")) {
                if (worker.path("status").asString("").equals("up")) {
                    up.add(worker.path("id").asString(""));
                }
            }
        }
        List<String> notUp = plan.nodes().stream()
                .filter(NodePlan::isWorker)
                .map(NodePlan::id)
                .filter(id -> !up.contains(id))
                .toList();
        if (!notUp.isEmpty()) {
            unmet.add("not up: " + String.join(", ", notUp));
        }
    }

    private void addPartitions(String controller, List<String> unmet) {
        JsonNode summary = json(controller, "/partitions")
                .map(json -> json.path("summary"))
                .orElse(null);
        if (summary == null || summary.path("partitions").asInt(0) == 0) {
            unmet.add("no partitions yet");
        } else if (summary.path("leaderless").asInt(0) > 0) {
            unmet.add(summary.path("leaderless").asInt(0) + " of "
                    + summary.path("partitions").asInt(0) + " partitions have no leader");
        }
    }

    private Optional<JsonNode> json(String address, String target) {
        return http.get(address, target, REQUEST_TIMEOUT) instanceof Http.Reply.Response answered
                        && answered.isSuccess()
                ? Optional.of(answered.json())
                : Optional.empty();
    }
}
