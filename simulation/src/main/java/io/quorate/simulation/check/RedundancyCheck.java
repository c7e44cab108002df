package io.quorate.simulation.check;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks after each metadata commit that a drain never reduces the number of up-to-date replicas, and that they are in different processes. */
public final class RedundancyCheck {
    private record Seen(PartitionState state, long committedIndex, Set<String> drained) {}

    private final SimulatedCluster cluster;
    private final ReplicaChecks replicas;
    private final Map<Integer, Seen> seen = new HashMap<>();

    public RedundancyCheck(SimulatedCluster cluster, ReplicaChecks replicas) {
        this.cluster = cluster;
        this.replicas = replicas;
    }

    public void check(int partition) {
        ClusterState metadata = cluster.controllers.committedState();
        PartitionState now = metadata.partition(partition).orElseThrow();
        checkProcesses(now.configuration());
        Seen before = seen.get(partition);
        long committedIndex = before != null && before.state.learners().equals(now.learners())
                ? before.committedIndex
                : replicas.committed(partition).last();
        seen.put(partition, new Seen(now, committedIndex, Set.copyOf(metadata.drained())));
        if (before == null || !before.state.inCatchUpPhase() || !now.inLastPhase()) {
            return;
        }
        boolean drains = before.state.configuration().members().stream()
                .filter(member -> !now.configuration().contains(member))
                .map(Member::worker)
                .anyMatch(
                        id -> before.drained.contains(id) && metadata.drained().contains(id));
        for (Member successor : before.state.learners()) {
            SimulatedWorker worker = cluster.worker(successor.worker());
            if (drains
                    && worker.runsOn(successor)
                    && worker.lastOnDisk(partition).index() < before.committedIndex) {
                throw new Violation(
                        Invariant.DRAIN_COPIES_FIRST,
                        "partition %d: %s replaces a drained replica at %s, but %d was committed"
                                .formatted(partition, worker.id, worker.lastOnDisk(partition), before.committedIndex));
            }
        }
    }

    public static void checkProcesses(Configuration configuration) {
        List<Member> members = configuration.members();
        if (members.stream().map(Member::process).distinct().count() < members.size()) {
            throw new Violation(Invariant.ONE_REPLICA_PER_PROCESS, configuration.toString());
        }
    }
}
