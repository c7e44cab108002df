package io.quorate.http.controller;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Member;
import io.quorate.http.controller.GroupService.Controller;
import io.quorate.http.outgoing.ControllerHealth;
import io.quorate.http.outgoing.NodeHttpClient;
import io.quorate.platform.tls.Subject;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Explains why no controller is active by probing the other members of the group. Confined to the event loop. */
final class QuorumDiagnosis {
    /** Clients wait one second for the partition map, and the explanation must arrive within that time. */
    private static final long PROBE_MILLIS = 500;

    /** All requests within this time share one round of probes. */
    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final GroupService group;
    private final NodeHttpClient upstream;
    private final Supplier<ClusterMap> map;
    private Future<Optional<String>> explanation = Future.succeededFuture(Optional.empty());
    private long probedNanos = System.nanoTime() - CACHE_NANOS;

    QuorumDiagnosis(GroupService group, NodeHttpClient upstream, Supplier<ClusterMap> map) {
        this.map = map;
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
        Map<String, NodeHttpClient.Request> requests = new TreeMap<>();
        members.forEach(member -> requests.put(member.id(), ControllerHealth.request(member.address(), PROBE_MILLIS)));
        requests.remove(group.self().id());
        Promise<Map<String, NodeHttpClient.Result>> probed = Promise.promise();
        upstream.sendAll(requests, Optional::of, probed::complete);
        return probed.future().map(results -> {
            Map<String, String> missing = new TreeMap<>();
            members.forEach(member -> Optional.ofNullable(results.get(member.id()))
                    .flatMap(result -> failure(member, result))
                    .ifPresent(why ->
                            missing.put(member.id(), member.id() + " at " + member.address() + " (" + why + ")")));
            return results.isEmpty() ? Optional.empty() : Optional.of(text(members, missing));
        });
    }

    /** Says what becomes of writes if the missing controllers belong to nodes, whose workers are then down too. */
    private String writes(Set<String> missing) {
        ClusterMap known = map.get();
        Predicate<Member> isDown = member -> missing.stream()
                .anyMatch(id -> new Subject(Subject.Kind.NODE, member.process().id())
                        .covers(new Subject(Subject.Kind.CONTROLLER, id)));
        long unwritable = known.routes().values().stream()
                .filter(route -> route.leader().filter(isDown.negate()).isEmpty()
                        || route.configuration().members().stream()
                                        .filter(isDown.negate())
                                        .count()
                                < route.configuration().writeQuorum())
                .count();
        if (unwritable == 0) {
            return "";
        }
        return unwritable == known.partitions()
                ? " No key can be written."
                : " The keys of " + unwritable + " of " + known.partitions() + " partitions cannot be written.";
    }

    private static Optional<String> failure(Controller member, NodeHttpClient.Result response) {
        return switch (response) {
            case NodeHttpClient.Result.Failure failure -> Optional.of(failure.detail());
            case NodeHttpClient.Result.Response _ ->
                ControllerHealth.read(response)
                                .filter(health -> health.id().equals(member.id()) && health.member())
                                .isPresent()
                        ? Optional.empty()
                        : Optional.of("that process is not a member of the group");
        };
    }

    private String text(List<Controller> members, Map<String, String> missing) {
        int majority = members.size() / 2 + 1;
        String named = missing.isEmpty() ? "" : " Unreachable: " + String.join(", ", missing.values()) + ".";
        if (members.size() - missing.size() >= majority) {
            return "No controller is active. Try again." + named
                    + " If this persists, check that the controllers can reach each other at "
                    + members.stream().map(Controller::peer).collect(Collectors.joining(", ")) + ".";
        }
        return "No controller is active: a quorum requires " + majority + " of the " + members.size() + " controllers."
                + writes(missing.keySet()) + named
                + " Start them. If they are permanently lost, stop every remaining controller and run 'quorate"
                + " controller recover DATA_DIR' on its machine.";
    }
}
