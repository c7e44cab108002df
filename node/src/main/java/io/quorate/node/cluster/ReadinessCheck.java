package io.quorate.node.cluster;

import io.quorate.http.controller.AdminApi;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.Http;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Queries the controllers to determine whether a cluster is ready to serve requests. */
final class ReadinessCheck {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);

    private final Http http;
    private final ClusterPlan plan;
    private final Supplier<List<String>> securitySetup;

    /** Set once the cluster has served. Securing it makes the controllers reject the anonymous checks of this class. */
    private boolean served;

    /** @param securitySetup advances the security setup once the cluster is serving, and returns its unmet conditions */
    ReadinessCheck(Http http, ClusterPlan plan, Supplier<List<String>> securitySetup) {
        this.http = http;
        this.plan = plan;
        this.securitySetup = securitySetup;
    }

    /** Returns the unmet conditions; empty when the cluster is ready. */
    List<String> unmetConditions() {
        List<String> unmet = served ? List.of() : unmetServingConditions();
        served = unmet.isEmpty();
        return served ? securitySetup.get() : unmet;
    }

    private List<String> unmetServingConditions() {
        List<String> unmet = new ArrayList<>();
        Optional<String> active = Optional.empty();
        for (String controller : plan.controllerIds()) {
            Optional<AdminApi.Health> health = get(plan.http(controller), "/health", AdminApi.Health.class);
            if (health.isEmpty()) {
                unmet.add("controller " + controller + " is not responding");
            } else if (health.get().active()) {
                active = Optional.of(plan.http(controller));
            }
        }
        if (active.isEmpty()) {
            unmet.add("no controller is active");
        } else {
            addWorkers(active.get(), unmet);
            addPartitions(active.get(), unmet);
        }
        if (unmet.isEmpty() && plan.hasProfile()) {
            plan.workerIds().stream()
                    .filter(worker -> !(http.get(plan.http(worker), "/rolloutz", REQUEST_TIMEOUT)
                                    instanceof Http.Reply.Response response
                            && response.status() == 200))
                    .forEach(worker -> unmet.add(worker + " awaits its replicas or the Redis profile"));
        }
        return unmet;
    }

    private void addWorkers(String controller, List<String> unmet) {
        List<String> up = get(controller, "/workers", AdminApi.Workers.class).stream()
                .flatMap(all -> all.workers().stream())
                .filter(AdminApi.Worker::up)
                .map(AdminApi.Worker::id)
                .toList();
        List<String> notUp =
                plan.workerIds().stream().filter(id -> !up.contains(id)).toList();

        if (!notUp.isEmpty()) {
            unmet.add("not up: " + String.join(", ", notUp));
        }
    }

    private void addPartitions(String controller, List<String> unmet) {
        AdminApi.Summary summary = get(controller, "/partitions", AdminApi.Partitions.class)
                .map(AdminApi.Partitions::summary)
                .orElse(null);
        if (summary == null || summary.partitions() == 0) {
            unmet.add("no partitions yet");
        } else if (summary.leaderless() > 0) {
            unmet.add(summary.leaderless() + " of " + summary.partitions() + " partitions have no leader");
        }
    }

    private <T> Optional<T> get(String address, String target, Class<T> type) {
        return AdminClient.parse(http.get(address, target, REQUEST_TIMEOUT), type);
    }
}
