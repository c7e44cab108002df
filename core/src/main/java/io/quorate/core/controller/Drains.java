package io.quorate.core.controller;

import io.quorate.core.cluster.LoopId;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.output.ControllerEffect.Log;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.MetadataRecord;
import io.quorate.core.controller.state.MetadataRecord.WorkerRegistered;
import io.quorate.core.controller.state.MetadataRecord.WorkersDrained;
import io.quorate.core.controller.state.MetadataRecord.WorkersForgotten;
import io.quorate.core.controller.state.RegisteredWorker;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Starts and cancels drains, and removes drained workers once they have stopped. */
final class Drains {
    private final ClusterState state;
    private final Workers workers;
    final PendingChange request = new PendingChange();

    Drains(ClusterState state, Workers workers) {
        this.state = state;
        this.workers = workers;
    }

    void add(long requestId, WorkersDrained drain, Consumer<ControllerEffect> effects) {
        request.add(
                requestId,
                drain,
                problem(drain),
                () -> drain.workers().stream().allMatch(id -> state.drained().contains(id) == drain.draining()),
                effects);
    }

    Optional<String> problem(WorkersDrained drain) {
        Optional<String> unknown = drain.workers().stream()
                .filter(id -> state.worker(id).isEmpty())
                .findFirst();
        if (unknown.isPresent()) {
            return unknown.map(id -> "Worker " + id + " is not registered.");
        }
        List<LoopId> staying = state.workers().keySet().stream()
                .filter(id -> !drain.workers().contains(id) && !state.drained().contains(id))
                .map(LoopId::of)
                .toList();
        long remaining = staying.stream().map(LoopId::process).distinct().count();
        int replicas = state.settings().orElseThrow().replicas();
        if (drain.draining()
                && remaining == replicas
                && drain.workers().stream()
                        .anyMatch(id -> staying.contains(new LoopId(LoopId.processOf(id), 1)) && state.needs(id))) {
            return Optional.of("The replicas of a loop can move only to another worker, and all " + remaining
                    + " workers have every partition. Add a worker first.");
        }
        return drain.draining() && remaining < replicas
                ? Optional.of("Only " + remaining + " workers would remain for " + replicas
                        + " replicas. Add workers first"
                        + (state.growth().isPresent() && remaining > 0
                                ? ", or shrink the cluster with 'quorate config set replicas " + remaining + "'."
                                : "."))
                : Optional.empty();
    }

    /**
     * Also removes drained workers that have stopped. Must be called after the registrations were added to the batch.
     */
    void propose(MetadataBatch batch, Consumer<ControllerEffect> effects) {
        keepRemovedWorkersDrained(batch, effects);
        request.propose(batch);
        drainNewLoops(batch);
        List<String> stopped = state.drained().stream()
                .filter(id -> workers.is(id, Drains::hasStopped) && !state.needsAnyLoop(id))
                .toList();
        if (!stopped.isEmpty()) {
            batch.add(new WorkersForgotten(stopped));
        }
    }

    /** A loop that joins a drained process must not receive replicas. A pending request may be cancelling that drain. */
    private void drainNewLoops(MetadataBatch batch) {
        if (!state.drained().isEmpty() && request.record().isEmpty()) {
            List<String> loops = state.drained().stream()
                    .filter(id -> LoopId.of(id).isFirst())
                    .flatMap(id -> workers.siblings(id).stream())
                    .filter(id ->
                            state.worker(id).isPresent() && !state.drained().contains(id))
                    .toList();
            if (!loops.isEmpty()) {
                batch.add(new WorkersDrained(loops, true));
            }
        }
    }

    /** Missing heartbeats are not enough: a worker that is only partitioned or paused would rejoin as a new worker. */
    private static boolean hasStopped(WorkerTracker tracker) {
        return tracker.down() && (tracker.draining || tracker.link == Link.REFUSED);
    }

    /** A removed worker that restarts on its former disk, for example after a reboot, must not receive replicas. */
    private void keepRemovedWorkersDrained(MetadataBatch batch, Consumer<ControllerEffect> effects) {
        for (MetadataRecord record : batch.records()) {
            if (record instanceof WorkerRegistered(RegisteredWorker worker)
                    && state.worker(worker.id()).isEmpty()
                    && state.incarnationOf(worker.member()) > 0
                    && !wasReplaced(worker)) {
                batch.add(new WorkersDrained(List.of(worker.id()), true));
                effects.accept(new Log(
                        Log.Severity.WARNING,
                        "Worker " + worker.id()
                                + " was removed from the cluster and has rejoined on its former disk, so it is"
                                + " drained. Stop it, or run 'quorate drain " + worker.id() + " --cancel'."));
            }
        }
    }

    private boolean wasReplaced(RegisteredWorker worker) {
        return state.growth()
                .filter(growth ->
                        growth.replacedNodes().contains(worker.loop().process().id()))
                .isPresent();
    }
}
