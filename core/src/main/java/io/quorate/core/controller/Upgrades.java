package io.quorate.core.controller;

import io.quorate.core.cluster.Software;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.MetadataRecord.LevelRaised;
import io.quorate.core.controller.state.MetadataRecord.WorkersForgotten;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Raises the cluster's level when every process has a higher one, and forgets workers that are gone for good, which would
 * hold it back for ever.
 */
final class Upgrades {
    private static final String WORKER = "worker ";

    private final ClusterState state;
    private final Workers workers;
    private final SortedMap<String, Software> controllers;
    private final ControllerRules rules;
    private final RequestSlot request = new RequestSlot();

    /**
     * @param controllers what each controller runs, kept up to date by its owner; empty until they were asked
     */
    Upgrades(ClusterState state, Workers workers, SortedMap<String, Software> controllers, ControllerRules rules) {
        this.rules = rules;
        this.state = state;
        this.workers = workers;
        this.controllers = controllers;
    }

    /** A person wants these workers forgotten; answered when that is decided or cannot be. */
    void forget(long requestId, List<String> ids, Consumer<ControllerEffect> effects) {
        request.add(
                requestId,
                new WorkersForgotten(ids),
                problem(ids),
                () -> ids.stream().noneMatch(id -> state.worker(id).isPresent()),
                effects);
    }

    /** Waits while the batch has anything: a worker that it registers may run an older release. */
    void propose(MetadataBatch batch, Consumer<ControllerEffect> effects) {
        if (!batch.isEmpty()) {
            return;
        }
        if (problem(leaving()).isPresent()) {
            request.reply(effects);
        }
        int level = lowest(leaving());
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

    RequestSlot request() {
        return request;
    }

    private Optional<String> problem(List<String> ids) {
        return ids.stream().flatMap(id -> problem(id).stream()).findFirst().or(() -> blockers(ids));
    }

    private Optional<String> problem(String id) {
        if (state.worker(id).isEmpty()) {
            return Optional.of("no worker " + id + " is registered");
        }
        if (!workers.find(id).map(WorkerTracker::down).orElse(false)) {
            return Optional.of("worker " + id + " is not down: stop it, and wait until it is");
        }
        return state.needs(id)
                ? Optional.of("worker " + id + " has replicas that were not copied yet: start another worker in its"
                        + " place, or wait")
                : Optional.empty();
    }

    /** A cluster in which the first release takes part cannot write down that a worker is forgotten. */
    private Optional<String> blockers(List<String> leaving) {
        return blockers(new WorkersForgotten(leaving).level(), leaving);
    }

    /** Why the cluster does not have that feature level, and the way to it; empty if it has. */
    Optional<String> levelProblem(int needed) {
        if (state.level() >= needed) {
            return Optional.empty();
        }
        return blockers(needed, controllers, List.of())
                .or(() -> Optional.of(
                        state.workers().isEmpty()
                                ? "the cluster has no workers yet: start one first"
                                : "the cluster is raising its feature level: try again in a few seconds"));
    }

    /**
     * The nodes that keep the cluster below that feature level, each with its way out; empty if there is none.
     *
     * @param group what the controllers that stay run
     * @param leaving the workers that do not count
     */
    Optional<String> blockers(int needed, Map<String, Software> group, List<String> leaving) {
        if (state.level() >= needed) {
            return Optional.empty();
        }
        if (group.isEmpty()) {
            return Optional.of(
                    "the controllers have not reported yet whether one runs an older release: try again in a few"
                            + " seconds");
        }
        List<String> causes = new ArrayList<>();
        List<String> silentWorkers = new ArrayList<>();
        software(group, leaving).forEach((node, software) -> {
            String id = node.substring(node.indexOf(' ') + 1);
            if (!software.equals(Software.UNKNOWN)) {
                if (software.level() < needed) {
                    causes.add(node + " runs an older release, " + software.version() + ": upgrade it");
                }
            } else if (node.startsWith(WORKER)) {
                silentWorkers.add(id);
            } else {
                causes.add(
                        node + " does not answer: start it or, if it is gone for good, run \"quorate controller remove "
                                + id + "\"");
            }
        });
        if (!silentWorkers.isEmpty()) {
            causes.add("there is no heartbeat from " + WORKER + String.join(", " + WORKER, silentWorkers)
                    + ": start each or, if it is gone for good, run \"quorate forget "
                    + String.join(" ", silentWorkers) + "\"");
        }
        return causes.isEmpty()
                ? Optional.empty()
                : Optional.of("every node must first report that it supports this, but " + String.join("; ", causes));
    }

    /** The same among the controllers as they were last heard. */
    Optional<String> blockers(int needed, List<String> leaving) {
        return blockers(needed, controllers, leaving);
    }

    /** The lowest level of all processes but these workers. */
    private int lowest(List<String> leaving) {
        return rules.level(software(controllers, leaving).values());
    }

    /** The processes that have no certificate for others, and the workers that are silent, which may have none. */
    List<String> nodesWithoutCertificate() {
        SortedMap<String, Software> all = software(controllers, List.of());
        state.workers().keySet().stream()
                .filter(id -> !workers.find(id).map(WorkerTracker::up).orElse(false))
                .forEach(id -> all.put(WORKER + id, Software.UNKNOWN));
        all.values().removeIf(Software::certified);
        return List.copyOf(all.keySet());
    }

    /** What every process runs but these workers, as far as it is known. */
    private SortedMap<String, Software> software(Map<String, Software> group, List<String> leaving) {
        SortedMap<String, Software> all = new TreeMap<>();
        group.forEach((id, software) -> all.put("controller " + id, software));
        if (all.isEmpty()) {
            all.put("the controllers", Software.UNKNOWN);
        }
        state.workers().keySet().stream()
                .filter(id -> !leaving.contains(id))
                .forEach(id -> all.put(
                        WORKER + id,
                        workers.find(id).map(watch -> watch.software).orElse(Software.UNKNOWN)));
        return all;
    }
}
