package io.quorate.cli.command.admin;

import io.quorate.cli.command.PrintingCommand;
import io.quorate.client.http.CaCertificates;
import io.quorate.client.http.ConnectionSecurity;
import io.quorate.client.http.Credentials;
import io.quorate.http.controller.AdminJson;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.text.Urls;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.admin.Http;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code quorate rollout}. Kubernetes itself would stop a pod while one with a lower ordinal is down (ADR 35). */
@Command(
        name = "rollout",
        description = {
            "Replaces the outdated pods of Kubernetes StatefulSets, one at a time.",
            "It runs in a pod until it is stopped, and evicts a pod only while all others are ready."
        })
public final class RolloutCommand extends PrintingCommand {
    private static final long POLL_MILLIS = 2_000;
    private static final String DONE = "All pods are ready and up to date.";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Parameters(arity = "1..*", paramLabel = "STATEFULSET", description = "In the order in which they are updated.")
    private List<String> sets = List.of();

    @Option(
            names = "--service-account",
            paramLabel = "DIR",
            description = "The directory with the files token, ca.crt and namespace. Default: that of the pod.")
    private Path account = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    @Option(
            names = "--ready-file",
            paramLabel = "FILE",
            description = "A file that exists while all pods are ready and up to date, for a readiness probe.")
    private @Nullable Path readyFile;

    @Option(
            names = "--revision",
            paramLabel = "TEXT",
            description = "No pod is up to date until the sets have this annotation quorate.io/revision.")
    private @Nullable String revision;

    @Option(
            names = "--list-from",
            paramLabel = "N",
            description = "Only prints the pods that a scale-in to N replicas would remove, and exits.")
    private @Nullable Integer listFrom;

    /** @param isOutdated false for a pod that is missing or already terminating */
    record Pod(String name, String uid, boolean isReady, boolean isOutdated) {}

    /** Returns the pod to replace. One that is down may be, so that a rollback repairs a failed rollout. */
    static Optional<Pod> next(List<Pod> pods) {
        long down = pods.stream().filter(pod -> !pod.isReady()).count();
        return pods.stream()
                .filter(pod -> pod.isOutdated() && down == (pod.isReady() ? 0 : 1))
                .findFirst();
    }

    @Override
    public Integer call() throws CommandFailedException {
        String host = System.getenv("KUBERNETES_SERVICE_HOST");
        if (host == null || !Files.exists(account.resolve("token"))) {
            throw CommandFailedException.usage(
                    "This command runs in a Kubernetes pod. It needs KUBERNETES_SERVICE_HOST, and a token in " + account
                            + ".");
        }
        String server = "https://" + Urls.reachable(host) + ":"
                + System.getenv().getOrDefault("KUBERNETES_SERVICE_PORT", "443");
        if (listFrom != null) {
            list(server, listFrom);
            return ExitCode.OK;
        }
        String reported = "";
        do {
            String state = step(server);
            if (!state.equals(reported)) {
                markReady(state.equals(DONE));
                out.event("rollout", state);
                reported = state;
            }
        } while (Pause.millis(POLL_MILLIS));
        return ExitCode.OK;
    }

    private void markReady(boolean isReady) throws CommandFailedException {
        try {
            if (readyFile != null && isReady) {
                Files.writeString(readyFile, "");
            } else if (readyFile != null) {
                Files.deleteIfExists(readyFile);
            }
        } catch (IOException failure) {
            throw new CommandFailedException(
                    "Cannot change " + readyFile + " (" + failure + "). Correct --ready-file.");
        }
    }

    private void list(String server, int replicas) throws CommandFailedException {
        try (Api api = connect(server)) {
            for (String set : sets) {
                IntStream.range(replicas, api.set(set).at("/spec/replicas").asInt(0))
                        .forEach(ordinal -> out.event("pod", set + "-" + ordinal));
            }
        } catch (IOException failure) {
            throw new CommandFailedException("Cannot list the pods: " + failure.getMessage());
        }
    }

    /** Reads the token each time, because it is rotated. */
    private Api connect(String server) throws IOException {
        String namespace = Files.readString(account.resolve("namespace")).strip();
        ConnectionSecurity security = ConnectionSecurity.of(
                Optional.of(CaCertificates.trusted(account.resolve("ca.crt"))),
                Optional.of(Credentials.token(
                        Files.readString(account.resolve("token")).strip())),
                List.of());
        return new Api(new Http(security), server, namespace);
    }

    private String step(String server) {
        try (Api api = connect(server)) {
            List<Pod> pods = new ArrayList<>();
            boolean isApplied = true;
            for (String name : sets) {
                JsonNode set = api.set(name);
                isApplied &= revision == null
                        || revision.equals(set.at("/metadata/annotations")
                                .path("quorate.io/revision")
                                .asString(""));
                pods.addAll(api.pods(name, set));
            }
            Optional<Pod> next = next(pods);
            if (next.isPresent()) {
                api.evict(next.get());
                return "Replacing " + next.get().name() + ".";
            }
            String down =
                    pods.stream().filter(pod -> !pod.isReady()).map(Pod::name).collect(Collectors.joining(", "));
            if (!down.isEmpty()) {
                return "Waiting for " + down + ".";
            }
            return isApplied ? DONE : "Waiting for revision " + revision + " of the StatefulSets.";
        } catch (IOException failure) {
            return "Waiting: " + failure.getMessage();
        }
    }

    private record Api(Http http, String server, String namespace) implements AutoCloseable {
        JsonNode set(String name) throws IOException {
            return send("/apis/apps/v1", "statefulsets/" + name, Optional.empty());
        }

        @Override
        public void close() {
            http.close();
        }

        /** Returns the pods that the set should have, highest ordinal first. */
        List<Pod> pods(String name, JsonNode set) throws IOException {
            if (set.at("/status/observedGeneration").asLong(0)
                    < set.at("/metadata/generation").asLong(0)) {
                throw new IOException("Kubernetes has not processed the change of " + name + " yet.");
            }
            String selector = set.at("/spec/selector/matchLabels")
                    .propertyStream()
                    .map(label -> label.getKey() + "=" + label.getValue().asString())
                    .collect(Collectors.joining(","));
            Map<String, JsonNode> found = send(
                            "/api/v1", "pods?labelSelector=" + Urls.encode(selector), Optional.empty())
                    .path("items")
                    .valueStream()
                    .collect(Collectors.toMap(pod -> pod.at("/metadata/name").asString(), pod -> pod));
            return IntStream.range(0, set.at("/spec/replicas").asInt(0))
                    .mapToObj(ordinal -> name + "-" + ordinal)
                    .map(each -> pod(each, found.get(each), set.at("/status/updateRevision")))
                    .toList()
                    .reversed();
        }

        private static Pod pod(String name, @Nullable JsonNode pod, JsonNode revision) {
            if (pod == null || pod.path("metadata").has("deletionTimestamp")) {
                return new Pod(name, "", false, false);
            }
            boolean isReady = pod.at("/status/conditions")
                    .valueStream()
                    .anyMatch(each -> each.path("type").asString("").equals("Ready")
                            && each.path("status").asString("").equals("True"));
            return new Pod(
                    name,
                    pod.at("/metadata/uid").asString(),
                    isReady,
                    !pod.at("/metadata/labels/controller-revision-hash").equals(revision));
        }

        /** Unlike a deletion, an eviction respects the disruption budget, which it shares with the drains of nodes. */
        void evict(Pod pod) throws IOException {
            Map<String, Object> eviction = Map.of(
                    "apiVersion",
                    "policy/v1",
                    "kind",
                    "Eviction",
                    "metadata",
                    Map.of("name", pod.name()),
                    "deleteOptions",
                    Map.of("preconditions", Map.of("uid", pod.uid())));
            send("/api/v1", "pods/" + pod.name() + "/eviction", Optional.of(AdminJson.write(eviction)));
        }

        private JsonNode send(String group, String resource, Optional<String> body) throws IOException {
            Http.Reply reply = http.send(
                    server,
                    new Http.Request(
                            body.isPresent() ? "POST" : "GET",
                            group + "/namespaces/" + namespace + "/" + resource,
                            body),
                    TIMEOUT);
            if (!reply.isSuccess()) {
                throw new IOException(reply.json()
                        .path("message")
                        .asString("the API server at " + server + " is not available: " + reply));
            }
            return reply.json();
        }
    }
}
