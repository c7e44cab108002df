package io.quorate.core.controller;

import io.quorate.core.cluster.Software;
import io.quorate.core.controller.liveness.WorkerWatch;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.DecisionBatch;
import io.quorate.core.controller.state.MetadataRecord.LevelRaised;
import io.quorate.core.controller.state.MetadataRecord.WorkersForgotten;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Raises the cluster's level when every process has a higher one, and forgets workers that are gone for good, which would
 * hold it back for ever.
 */
final class Upgrades {
    private final ClusterState state;
    private final Workers workers;
    private final SortedMap<String, Software> controllers;
    private final ControllerRules rules;
    private final Request request = new Request();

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
    void forget(long ticket, List<String> ids, Consumer<ControllerEffect> effects) {
        request.add(
                ticket,
                new WorkersForgotten(ids),
                problem(ids),
                () -> ids.stream().noneMatch(id -> state.worker(id).isPresent()),
                effects);
    }

    /** Waits while the batch has anything: a worker that it registers may run an older release. */
    void decide(DecisionBatch batch, Consumer<ControllerEffect> effects) {
        if (!batch.isEmpty()) {
            return;
        }
        if (problem(leaving()).isPresent()) {
            request.end(effects);
        }
        int level = lowest(leaving());
        if (level > state.level() && !state.workers().isEmpty()) {
            batch.add(new LevelRaised(level));
        }
        request.decide(batch);
    }

    private List<String> leaving() {
        return request.record().stream()
                .flatMap(record -> ((WorkersForgotten) record).workers().stream())
                .toList();
    }

    Request request() {
        return request;
    }

    private Optional<String> problem(List<String> ids) {
        return ids.stream().flatMap(id -> problem(id).stream()).findFirst().or(() -> heldBack(ids));
    }

    private Optional<String> problem(String id) {
        if (state.worker(id).isEmpty()) {
            return Optional.of("no worker " + id + " is registered");
        }
        if (!workers.known(id).map(WorkerWatch::down).orElse(false)) {
            return Optional.of("worker " + id + " is not down: stop it, and wait until it is");
        }
        return state.needs(id)
                ? Optional.of("worker " + id + " has replicas that were not copied yet: start another worker in its"
                        + " place, or wait")
                : Optional.empty();
    }

    /** A cluster in which the first release takes part cannot write down that a worker is forgotten. */
    private Optional<String> heldBack(List<String> leaving) {
        int needed = new WorkersForgotten(leaving).level();
        if (Math.max(state.level(), lowest(leaving)) >= needed) {
            return Optional.empty();
        }
        SortedMap<String, Software> others = software(leaving);
        others.values().removeIf(runs -> runs.level() >= needed);
        return Optional.of("these processes run an older release, or were not heard of late: "
                + String.join(", ", others.keySet()) + "; upgrade them first, and name absent workers in one request");
    }

    /** The lowest level of all processes but these workers. */
    int lowest(List<String> leaving) {
        return rules.level(software(leaving).values());
    }

    /** The processes that have no certificate for others, and the workers that are silent, which may have none. */
    List<String> uncertified() {
        SortedMap<String, Software> all = software(List.of());
        state.workers().keySet().stream()
                .filter(id -> !workers.known(id).map(WorkerWatch::up).orElse(false))
                .forEach(id -> all.put("worker " + id, Software.UNKNOWN));
        all.values().removeIf(Software::certified);
        return List.copyOf(all.keySet());
    }

    /** What every process runs but these workers, as far as it is known. */
    SortedMap<String, Software> software(List<String> leaving) {
        SortedMap<String, Software> all = new TreeMap<>();
        controllers.forEach((id, runs) -> all.put("controller " + id, runs));
        if (all.isEmpty()) {
            all.put("the controllers", Software.UNKNOWN);
        }
        state.workers().keySet().stream()
                .filter(id -> !leaving.contains(id))
                .forEach(id -> all.put(
                        "worker " + id,
                        workers.known(id).map(watch -> watch.software).orElse(Software.UNKNOWN)));
        return all;
    }
}
