package io.quorate.cli.command.admin;

import io.quorate.cli.CommandFailedException;
import io.quorate.cli.Pause;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.Http;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.cluster.ClusterControl;
import io.quorate.cli.command.ClientCommand;
import io.quorate.cli.command.Output;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** {@code quorate demo}: plays the whole story on a cluster that {@code up} runs. */
@Command(
        name = "demo",
        description = "Walks through a failure on a running 'quorate up': a write, a worker that stops, its return.")
public final class DemoCommand extends ClientCommand {
    private static final String KEY = "demo-key";
    private static final String VALUE = "demo-value";
    private static final String NEXT_VALUE = "written while a worker is away";
    private static final Duration REPLICATION_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration REPAIR_TIMEOUT = Duration.ofMinutes(5);
    private static final long POLL_MILLIS = 200;

    @Override
    protected void run(ClusterClient client, Output out) throws RequestFailedException, CommandFailedException {
        ClusterControl cluster = new ClusterControl(directory());
        Steps steps = new Steps(client, out);
        steps.showHealth();
        JsonNode map = steps.showMapping();
        steps.write(3, VALUE);
        steps.readFromEveryReplica(4, map, VALUE);
        String victim = map.path("primaryId").asString("");
        int workers = client.controller("/health").path("workers_count").asInt(0);
        out.event("stop", "5. Stop " + victim + ", which leads the key");
        out.event("stopped", "   " + cluster.stop(victim));
        boolean completed = false;
        try {
            steps.write(6, NEXT_VALUE);
            steps.awaitDown(victim);
            steps.watchRepair(workers);
            completed = true;
        } finally {
            if (!completed) {
                cluster.start(victim);
            }
        }
        out.event("start", "8. Start " + victim + " again");
        out.event("started", "   " + cluster.start(victim));
        steps.awaitUp(victim);
        steps.readFromEveryReplica(9, client.controller("/map?key=" + KEY), NEXT_VALUE);
        out.event("done", "That was it: nothing was lost, and nobody had to do anything.");
    }

    /** The steps, each of which says what it does and shows what came of it. */
    private record Steps(ClusterClient client, Output out) {
        void showHealth() throws RequestFailedException {
            show("1. Health of the cluster", "health", client.controller("/health"));
        }

        JsonNode showMapping() throws RequestFailedException, CommandFailedException {
            JsonNode map = client.controller("/map?key=" + KEY);
            show("2. Who keeps '" + KEY + "'", "map", map);
            if (map.path("primaryId").asString("").isEmpty()) {
                throw new CommandFailedException("Nobody leads the key's partition yet: try again in a moment.");
            }
            return map;
        }

        void write(int step, String value) throws RequestFailedException {
            JsonNode answer = client.worker(
                            client.workersFor(KEY),
                            new Http.Request("PUT", "/kv/" + KEY, Optional.of(ClusterClient.valueBody(value))))
                    .json();
            show(step + ". Write '" + value + "'", "write", answer);
        }

        private void show(String title, String event, JsonNode what) {
            out.print(title + System.lineSeparator() + "   " + what, Map.of("event", event, "answer", what));
        }

        /** A follower has it on disk before it is acknowledged, and applies it a moment later. */
        void readFromEveryReplica(int step, JsonNode map, String value) throws RequestFailedException {
            LinkedHashSet<String> holders = new LinkedHashSet<>();
            holders.add(map.path("primary").asString(""));
            map.path("replicas").forEach(replica -> holders.add(replica.asString("")));
            holders.remove("");
            List<String> lines = new ArrayList<>();
            for (String holder : holders) {
                String read = readLocal(holder);
                long deadlineNanos = System.nanoTime() + REPLICATION_TIMEOUT.toNanos();
                while (!read.equals(value) && System.nanoTime() < deadlineNanos) {
                    Pause.millis(POLL_MILLIS);
                    read = readLocal(holder);
                }
                lines.add("   " + holder + "  " + read);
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

        private String readLocal(String worker) {
            try {
                Http.Reply.Response answer = client.worker(
                        List.of(worker),
                        new Http.Request("GET", "/kv/" + KEY + "?consistency=local", Optional.empty()));
                return answer.json().path("value").asString("");
            } catch (RequestFailedException refused) {
                return "(" + refused.getMessage() + ")";
            }
        }

        void awaitDown(String worker) throws RequestFailedException {
            out.event("waiting", "7. The controller waits for heartbeats of " + worker + "…");
            await(worker, "down", STATUS_TIMEOUT);
        }

        void awaitUp(String worker) throws RequestFailedException {
            await(worker, "up", STATUS_TIMEOUT);
        }

        private void await(String worker, String status, Duration limit) throws RequestFailedException {
            long deadlineNanos = System.nanoTime() + limit.toNanos();
            while (!statusOf(worker).equals(status)) {
                if (System.nanoTime() > deadlineNanos) {
                    out.event("late", "   " + worker + " is still " + statusOf(worker) + "; going on");
                    return;
                }
                Pause.millis(POLL_MILLIS);
            }
            out.event("worker", "   " + worker + " is " + status);
        }

        private String statusOf(String worker) throws RequestFailedException {
            for (JsonNode row : client.controller("/workers").path("workers")) {
                if (row.path("id").asString("").equals(worker)) {
                    return row.path("status").asString("");
                }
            }
            return "not registered";
        }

        /** With as many workers as replicas there is no spare one that could take a replica. */
        void watchRepair(int workers) throws RequestFailedException {
            JsonNode summary = client.controller("/partitions").path("summary");
            if (workers <= summary.path("replicas").asInt(0)) {
                out.event("no-spare", "   No worker is spare, so the replicas stay two until it is back.");
                return;
            }
            new RepairProgress(client, out).watch(REPAIR_TIMEOUT);
        }
    }
}
