package io.quorate.core.controller;

import io.quorate.core.controller.ControllerEffect.Log;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.liveness.Workers;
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

/** Has workers give their replicas away before they leave, or has them stay after all. */
final class Drains {
    private final ClusterState state;
    private final Workers workers;
    private final Upgrades upgrades;
    private final RequestSlot request = new RequestSlot();

    Drains(ClusterState state, Workers workers, Upgrades upgrades) {
        this.upgrades = upgrades;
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
        if (state.level() < drain.level()) {
            return upgrades.levelProblem(drain.level());
        }
        Optional<String> unknown = drain.workers().stream()
                .filter(id -> state.worker(id).isEmpty())
                .findFirst();
        if (unknown.isPresent()) {
            return unknown.map(id -> "no worker " + id + " is registered");
        }
        long remaining = state.workers().keySet().stream()
                .filter(id -> !drain.workers().contains(id) && !state.drained().contains(id))
                .count();
        int replicas = state.settings().orElseThrow().replicas();
        return drain.draining() && remaining < replicas
                ? Optional.of("each key is to have " + replicas + " replicas, and " + remaining
                        + " workers would be left: start others first")
                : Optional.empty();
    }

    /** Forgets those that have given everything away and were stopped. Called after the batch has its registrations. */
    void propose(MetadataBatch batch, Consumer<ControllerEffect> effects) {
        keepRemovedWorkersDrained(batch, effects);
        request.propose(batch);
        List<String> gone = state.drained().stream()
                .filter(id -> workers.find(id).map(Drains::hasStopped).orElse(false) && !state.needs(id))
                .toList();
        if (!gone.isEmpty()) {
            batch.add(new WorkersForgotten(gone));
        }
    }

    /** Silence is not enough: a worker that is only cut off or paused would come back as a new one. */
    private static boolean hasStopped(WorkerTracker watch) {
        return watch.down() && (watch.draining || watch.link == Link.REFUSED);
    }

    /** A forgotten worker that is started on its former disk, as after a reboot, is not meant to get replicas. */
    private void keepRemovedWorkersDrained(MetadataBatch batch, Consumer<ControllerEffect> effects) {
        for (MetadataRecord record : batch.records()) {
            if (record instanceof WorkerRegistered(RegisteredWorker worker)
                    && state.worker(worker.id()).isEmpty()
                    && state.incarnationOf(worker.member()) > 0) {
                WorkersDrained drained = new WorkersDrained(List.of(worker.id()), true);
                if (state.level() >= drained.level()) {
                    batch.add(drained);
                    effects.accept(new Log(
                            Log.Severity.WARNING,
                            "worker " + worker.id() + " was removed from the cluster and is back on its former disk, so"
                                    + " it is drained: stop it, or run \"quorate drain " + worker.id()
                                    + " --cancel\""));
                }
            }
        }
    }

    RequestSlot request() {
        return request;
    }
}
