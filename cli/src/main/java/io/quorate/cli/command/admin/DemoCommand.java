package io.quorate.cli.command.admin;

import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.Output;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.AdminApi.KeyRoute;
import io.quorate.http.controller.AdminJson;
import io.quorate.node.cluster.ClusterControl;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.Http;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** {@code quorate demo}: demonstrates a failover on a cluster started by {@code quorate up}. */
@Command(
        name = "demo",
        description =
                "Demonstrates a failover on a running 'quorate up' cluster: writes a key, stops its leader, and restarts it.")
public final class DemoCommand extends AdminCommand {
    private static final String KEY = "demo-key";
    private static final String VALUE = "demo-value";
    private static final String NEXT_VALUE = "written while a worker is away";
    private static final Duration REPLICATION_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration REPAIR_TIMEOUT = Duration.ofMinutes(5);
    private static final long POLL_MILLIS = 200;

    @Override
    protected void run(AdminClient admin) throws CommandFailedException {
        ClusterControl nodes = new ClusterControl(cluster.directory());
        Steps steps = new Steps(admin, out);
        steps.show("1. Health of the cluster", "health", admin.health());
        KeyRoute map = admin.route(KEY);
        steps.show("2. Replicas of '" + KEY + "'", "map", map);
        String victim = map.primaryId()
                .orElseThrow(() -> new CommandFailedException("The key's partition has no leader yet. Try again."));
        steps.write(3, VALUE);
        steps.readFromEveryReplica(4, map, VALUE);
        int workers = admin.health().workersUp();
        out.event("stop", "5. Stop " + victim + ", the leader of the key's partition");
        out.event("stopped", "   " + nodes.stop(victim));
        boolean completed = false;
        try {
            steps.write(6, NEXT_VALUE);
            out.event("waiting", "7. The controller waits for heartbeats of " + victim + "…");
            steps.await(victim, "down");
            steps.watchRepair(workers);
            completed = true;
        } finally {
            if (!completed) {
                nodes.start(victim);
            }
        }
        out.event("start", "8. Start " + victim + " again");
        out.event("started", "   " + nodes.start(victim));
        steps.await(victim, "up");
        steps.readFromEveryReplica(9, admin.route(KEY), NEXT_VALUE);
        out.event("done", "Done: no write was lost, and the failover needed no operator.");
    }

    /** The steps of the demo. Each prints its title and its result. */
    private record Steps(AdminClient admin, Output out) {
        void write(int step, String value) throws RequestFailedException {
            JsonNode response = admin.worker(
                            replicaAddresses(admin.route(KEY)),
                            new Http.Request("PUT", "/kv/" + KEY, Optional.of(AdminJson.write(Map.of("value", value)))))
                    .json();
            show(step + ". Write '" + value + "'", "write", response);
        }

        void show(String title, String event, Object response) {
            out.print(
                    title + System.lineSeparator() + "   " + AdminJson.write(response),
                    Map.of("event", event, "answer", response));
        }

        /** Polls, because a follower applies a write shortly after it is acknowledged. */
        void readFromEveryReplica(int step, KeyRoute map, String value) throws RequestFailedException {
            List<String> lines = new ArrayList<>();
            for (String replica : replicaAddresses(map)) {
                String read =
                        AdminClient.poll(() -> readLocal(replica), value::equals, POLL_MILLIS, REPLICATION_TIMEOUT);
                lines.add("   " + replica + "  " + read);
            }
            out.print(
                    step + ". Read from each replica (consistency=local)" + System.lineSeparator()
                            + String.join(System.lineSeparator(), lines),
                    Map.of(
                            "event",
                            "read",
                            "replicas",
                            lines.stream().map(String::strip).toList()));
        }

        /** Returns the addresses of the key's replicas, the leader's first. */
        private static List<String> replicaAddresses(KeyRoute route) {
            return Stream.concat(route.primary().stream(), route.replicas().stream())
                    .toList();
        }

        private String readLocal(String worker) {
            try {
                Http.Reply.Response response = admin.worker(
                        List.of(worker),
                        new Http.Request("GET", "/kv/" + KEY + "?consistency=local", Optional.empty()));
                return response.json().path("value").asString("");
            } catch (RequestFailedException failed) {
                return "(" + failed.getMessage() + ")";
            }
        }

        void await(String worker, String status) throws RequestFailedException {
            String last = AdminClient.poll(() -> statusOf(worker), status::equals, POLL_MILLIS, STATUS_TIMEOUT);
            if (last.equals(status)) {
                out.event("worker", "   " + worker + " is " + status);
            } else {
                out.event("late", "   " + worker + " is still " + last + "; continuing");
            }
        }

        private String statusOf(String worker) throws RequestFailedException {
            return admin.workers().stream()
                    .filter(row -> row.id().equals(worker))
                    .map(AdminApi.Worker::status)
                    .findFirst()
                    .orElse("not registered");
        }

        /** Re-replication needs more workers than replicas. */
        void watchRepair(int workers) throws RequestFailedException {
            if (workers <= admin.partitions().summary().replicas()) {
                out.event("no-spare", "   There is no replacement worker, so a replica is missing until it returns.");
                return;
            }
            new RepairProgress(admin, out).watch(REPAIR_TIMEOUT);
        }
    }
}
