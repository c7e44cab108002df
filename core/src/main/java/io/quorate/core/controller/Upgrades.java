package io.quorate.core.controller;

import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.MetadataRecord.LevelRaised;
import io.quorate.core.controller.state.MetadataRecord.WorkersForgotten;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Raises the cluster's feature level once every node supports a higher one. Also removes permanently lost workers,
 * which would otherwise block it forever.
 */
final class Upgrades {
    private static final String WORKER = "worker ";

    private final ClusterState state;
    private final Workers workers;
    private final SortedMap<String, Software> controllers;
    private final ControllerRules rules;
    final PendingChange request = new PendingChange();

    /** @param controllers a live view of each controller's release; empty before the first probe */
    Upgrades(ClusterState state, Workers workers, SortedMap<String, Software> controllers, ControllerRules rules) {
        this.rules = rules;
        this.state = state;
        this.workers = workers;
        this.controllers = controllers;
    }

    void forget(long requestId, List<String> ids, Consumer<ControllerEffect> effects) {
        request.add(
                requestId,
                new WorkersForgotten(ids),
                problem(ids),
                () -> ids.stream().noneMatch(id -> state.worker(id).isPresent()),
                effects);
    }

    /** Does nothing unless the batch is empty, because a worker that it registers may run an older release. */
    void propose(MetadataBatch batch, Consumer<ControllerEffect> effects) {
        if (!batch.isEmpty()) {
            return;
        }
        if (problem(leaving()).isPresent()) {
            request.reply(effects);
        }
        int level = state.level() < FeatureLevel.CURRENT
                ? rules.level(software(leaving()).values())
                : state.level();
        if (level > state.level() && !state.workers().isEmpty()) {
            batch.add(new LevelRaised(level));
        }
        request.propose(batch);
    }

    private List<String> leaving() {
        return request.record().stream()
                .flatMap(record -> ((WorkersForgotten) record).workers().stream())
                .toList();
    }

    private Optional<String> problem(List<String> ids) {
        return ids.stream().flatMap(id -> problem(id).stream()).findFirst();
    }

    private Optional<String> problem(String id) {
        if (state.worker(id).isEmpty()) {
            return Optional.of("Worker " + id + " is not registered.");
        }
        if (!workers.is(id, WorkerTracker::down)) {
            return Optional.of(
                    "Worker " + id + " is not down. Stop it, and wait until 'quorate status' shows it as down.");
        }
        return state.needs(id)
                ? Optional.of("Worker " + id
                        + " has replicas that have not been re-replicated yet. Start a replacement worker, or wait.")
                : Optional.empty();
    }

    /** Returns why the cluster is below this feature level and how to raise it; empty if it has the level. */
    Optional<String> levelProblem(int needed) {
        if (state.level() >= needed) {
            return Optional.empty();
        }
        if (state.workers().isEmpty()) {
            return Optional.of("The cluster has no workers yet. Start one first.");
        }
        if (controllers.isEmpty()) {
            return Optional.of("The controllers have not reported yet whether one runs an older release. Try again"
                    + " in a few seconds.");
        }
        List<String> causes = new ArrayList<>();
        List<String> unreachableWorkers = new ArrayList<>();
        software(List.of()).forEach((node, software) -> {
            String id = node.substring(node.indexOf(' ') + 1);
            if (!software.equals(Software.UNKNOWN)) {
                if (software.level() < needed) {
                    causes.add(node + " runs an older release, " + software.version() + ": upgrade it");
                }
            } else if (node.startsWith(WORKER)) {
                unreachableWorkers.add(id);
            } else {
                causes.add(node + " is not responding: start it or, if it is permanently lost, run 'quorate"
                        + " controller remove " + id + "'");
            }
        });
        if (!unreachableWorkers.isEmpty()) {
            causes.add("there is no heartbeat from " + WORKER + String.join(", " + WORKER, unreachableWorkers)
                    + ": start each or, if it is permanently lost, run 'quorate forget "
                    + String.join(" ", unreachableWorkers) + "'");
        }
        return Optional.of(
                causes.isEmpty()
                        ? "The cluster is raising its feature level. Try again in a few seconds."
                        : "Every node must first report that it supports this, but " + String.join("; ", causes) + ".");
    }

    /** Returns the nodes without a node certificate, and the unreachable workers, which may not have one. */
    List<String> nodesWithoutCertificate() {
        SortedMap<String, Software> all = software(List.of());
        state.workers().keySet().stream()
                .filter(id -> !workers.is(id, WorkerTracker::up))
                .forEach(id -> all.put(WORKER + id, Software.UNKNOWN));
        all.values().removeIf(Software::certified);
        return List.copyOf(all.keySet());
    }

    /** Returns the last known release of every node except these workers. */
    private SortedMap<String, Software> software(List<String> leaving) {
        SortedMap<String, Software> all = new TreeMap<>();
        controllers.forEach((id, software) -> all.put("controller " + id, software));
        if (all.isEmpty()) {
            all.put("the controllers", Software.UNKNOWN);
        }
        state.workers().keySet().stream()
                .filter(id -> !leaving.contains(id))
                .forEach(id -> all.put(
                        WORKER + id,
                        workers.find(id).map(tracker -> tracker.software).orElse(Software.UNKNOWN)));
        return all;
    }
}
