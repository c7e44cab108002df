package io.quorate.core.controller;

import io.quorate.core.controller.liveness.WorkerWatch;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.DecisionBatch;
import io.quorate.core.controller.state.MetadataRecord.WorkersDrained;
import io.quorate.core.controller.state.MetadataRecord.WorkersForgotten;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Has workers give their replicas away before they leave, or has them stay after all. */
final class Drains {
    private final ClusterState state;
    private final Workers workers;
    private final Request request = new Request();

    Drains(ClusterState state, Workers workers) {
        this.state = state;
        this.workers = workers;
    }

    void add(long ticket, WorkersDrained wanted, Consumer<ControllerEffect> effects) {
        request.add(
                ticket,
                wanted,
                problem(state, wanted),
                () -> wanted.workers().stream().allMatch(id -> state.drained().contains(id) == wanted.leave()),
                effects);
    }

    static Optional<String> problem(ClusterState state, WorkersDrained wanted) {
        if (state.level() < wanted.level()) {
            return Optional.of(ClusterState.LEVEL_TOO_LOW);
        }
        Optional<String> unknown = wanted.workers().stream()
                .filter(id -> state.worker(id).isEmpty())
                .findFirst();
        if (unknown.isPresent()) {
            return unknown.map(id -> "no worker " + id + " is registered");
        }
        long left = state.workers().keySet().stream()
                .filter(id -> !wanted.workers().contains(id) && !state.drained().contains(id))
                .count();
        int replicas = state.settings().orElseThrow().replicas();
        return wanted.leave() && left < replicas
                ? Optional.of("each key is to have " + replicas + " replicas, and " + left
                        + " workers would be left: start others first")
                : Optional.empty();
    }

    /** Forgets those that have given everything away and were stopped. */
    void decide(DecisionBatch batch) {
        request.decide(batch);
        List<String> gone = state.drained().stream()
                .filter(id -> workers.known(id).map(WorkerWatch::down).orElse(false) && !state.needs(id))
                .toList();
        if (!gone.isEmpty()) {
            batch.add(new WorkersForgotten(gone));
        }
    }

    Request request() {
        return request;
    }
}
