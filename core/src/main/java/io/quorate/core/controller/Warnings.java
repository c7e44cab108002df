package io.quorate.core.controller;

import io.quorate.core.cluster.Zones;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** Conditions that need an operator, each as one line with its remedy. */
final class Warnings {
    private Warnings() {}

    static List<String> all(ControllerSettings settings, ClusterState state, ActiveController active) {
        List<String> lines = new ArrayList<>();
        leaderRegion(settings, state).ifPresent(lines::add);
        lines.addAll(active.votes.warnings());
        SortedSet<String> awaited = active.partitions.replacement.unreplacedInRegion();
        if (!awaited.isEmpty()) {
            lines.add("the replicas on " + String.join(", ", awaited)
                    + " are not replaced, because writes would then be acknowledged within one region: bring those"
                    + " workers back, start others in their region, or accept that risk with \"quorate drain "
                    + String.join(" ", awaited) + "\"");
        }
        state.drained().stream()
                .filter(id -> active.workers.is(id, WorkerTracker::down) && !state.needsAnyLoop(id))
                .forEach(id -> lines.add(
                        id + " is drained and unreachable: once it has stopped permanently, run \"quorate forget " + id
                                + "\""));
        return lines;
    }

    /** Present if the cluster has partitions but no worker in LEADER_REGION. */
    static Optional<String> leaderRegion(ControllerSettings settings, ClusterState state) {
        String leaderRegion = settings.leaderRegion();
        if (leaderRegion.isEmpty()
                || state.partitions().isEmpty()
                || state.workers().values().stream().anyMatch(worker -> Zones.isIn(worker.zone(), leaderRegion))) {
            return Optional.empty();
        }
        List<String> regions = state.workers().values().stream()
                .map(worker -> worker.zone().split("/", -1)[0])
                .filter(region -> !region.isEmpty())
                .distinct()
                .sorted()
                .toList();
        return Optional.of("LEADER_REGION is '" + leaderRegion + "' on controller " + settings.id()
                + ", but no worker is in that region ("
                + (regions.isEmpty() ? "none has a ZONE" : "they are in " + String.join(", ", regions))
                + "), so leaders are placed anywhere: correct LEADER_REGION and restart the controller, or start"
                + " workers with ZONE=" + leaderRegion + "/<zone>");
    }
}
