package io.quorate.http.controller;

import io.quorate.http.controller.GroupService.Controller;
import io.quorate.http.outgoing.ControllerHealth;
import io.quorate.http.outgoing.NodeHttpClient;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Explains why no controller is active by probing the other members of the group. Confined to the event loop. */
final class QuorumDiagnosis {
    /** Clients wait one second for the partition map, and the explanation must arrive within that time. */
    private static final long PROBE_MILLIS = 500;

    /** All requests within this time share one round of probes. */
    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final GroupService group;
    private final NodeHttpClient upstream;
    private Future<Optional<String>> explanation = Future.succeededFuture(Optional.empty());
    private long probedNanos = System.nanoTime() - CACHE_NANOS;

    QuorumDiagnosis(GroupService group, NodeHttpClient upstream) {
        this.group = group;
        this.upstream = upstream;
    }

    /** Calls back with a message for the operator; empty if the group has no other member. */
    void explain(Consumer<Optional<String>> callback) {
        if (System.nanoTime() - probedNanos >= CACHE_NANOS) {
            probedNanos = System.nanoTime();
            explanation = probeAll(group.members());
        }
        explanation.onSuccess(callback::accept);
    }

    private Future<Optional<String>> probeAll(List<Controller> members) {
        List<Future<Optional<String>>> probes = members.stream()
                .filter(member -> !member.id().equals(group.self().id()))
                .map(this::probe)
                .toList();
        if (probes.isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        return Future.all(probes)
                .map(_ -> Optional.of(text(
                        members,
                        probes.stream()
                                .flatMap(probe -> probe.result().stream())
                                .toList())));
    }

    /** Returns a description of the member and its failure; empty if it responds. */
    private Future<Optional<String>> probe(Controller member) {
        Promise<NodeHttpClient.Result> response = Promise.promise();
        upstream.send(
                NodeHttpClient.Request.get(
                        member.address(), "/health", Map.of(NodeHttpClient.FORWARDED, "1"), PROBE_MILLIS),
                response::complete);
        return response.future()
                .map(result ->
                        failure(member, result).map(why -> member.id() + " at " + member.address() + " (" + why + ")"));
    }

    private static Optional<String> failure(Controller member, NodeHttpClient.Result response) {
        return switch (response) {
            case NodeHttpClient.Result.NotSent(String detail) -> Optional.of(detail);
            case NodeHttpClient.Result.Lost(String detail) -> Optional.of(detail);
            case NodeHttpClient.Result.Response _ ->
                ControllerHealth.read(response)
                                .filter(health -> health.id().equals(member.id()) && health.member())
                                .isPresent()
                        ? Optional.empty()
                        : Optional.of("that process is not a member of the group");
        };
    }

    private static String text(List<Controller> members, List<String> missing) {
        int majority = members.size() / 2 + 1;
        String named = missing.isEmpty() ? "" : " Unreachable: " + String.join(", ", missing) + ".";
        if (members.size() - missing.size() >= majority) {
            return "No controller is active. Try again." + named
                    + " If this persists, check that the controllers can reach each other at "
                    + members.stream().map(Controller::peer).collect(Collectors.joining(", ")) + ".";
        }
        return "No controller is active: a quorum requires " + majority + " of the " + members.size() + " controllers."
                + named + " Start them. If they are permanently lost, stop every remaining controller and run 'quorate"
                + " controller recover DATA_DIR' on its machine.";
    }
}
