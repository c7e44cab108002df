package io.quorate.simulation.check;

import io.quorate.api.Revision;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RetainedConfiguration;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Whether whatever fence completes next meets every acknowledged write and every committed entry, and finds it in the
 * log that wins: looked at with each of them, each decision of the controllers, and each loss.
 *
 * <p>Logs that share an entry share what precedes it, so the last acknowledged entry of a partition stands for all.
 */
public final class DurabilityCheck {
    private final SimulatedCluster cluster;
    private final Map<Integer, LogPosition> last = new HashMap<>();

    public DurabilityCheck(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** A client was told of this revision. */
    public void acknowledged(int partition, Revision revision) {
        committed(partition, new LogPosition(revision.term(), revision.index()));
    }

    /** A replica has applied everything up to here. */
    void committed(int partition, LogPosition position) {
        if (position.index() > last.getOrDefault(partition, LogPosition.START).index()) {
            last.put(partition, position);
            check(partition);
        }
    }

    public void checkAll() {
        last.keySet().forEach(this::check);
    }

    public void check(int partition) {
        LogPosition position = last.get(partition);
        if (position == null || cluster.controllers().isStale()) {
            return;
        }
        cluster.controllers().decided().partition(partition).ifPresent(state -> {
            boolean survives = state.retained().stream()
                    .map(RetainedConfiguration::configuration)
                    .anyMatch(each -> survivesEveryElection(each, partition, position));
            if (!survives || lastLeaderIsMissing(state, position)) {
                throw new Violation(
                        Invariant.ACKNOWLEDGED_IS_FENCE_PROOF,
                        "partition %d: %s is committed, and a fence of term %d would complete without it; kept are %s"
                                .formatted(partition, position, state.term(), state.retained()));
            }
        });
    }

    /**
     * A fence that misses it is one in which the log that is farthest lacks it: fewer than a fence needs can answer with
     * a log that is not beyond that of any one that lacks it.
     */
    private boolean survivesEveryElection(Configuration configuration, int partition, LogPosition position) {
        List<Member> voters = configuration.members().stream()
                .filter(member -> cluster.worker(member.worker()).runsOn(member))
                .toList();
        return voters.stream()
                .filter(member -> !holds(member, partition, position))
                .map(member -> lastOf(member, partition))
                .max(Comparator.naturalOrder())
                .filter(latest -> voters.stream()
                                .filter(member -> lastOf(member, partition).compareTo(latest) <= 0)
                                .count()
                        >= configuration.fenceQuorum())
                .isEmpty();
    }

    private LogPosition lastOf(Member member, int partition) {
        return cluster.worker(member.worker()).lastOnDisk(partition);
    }

    /** The leader elected last may answer a fence alone. */
    private boolean lastLeaderIsMissing(PartitionState state, LogPosition position) {
        Member leader = state.retained().getLast().elected().leader();
        return state.retained().getLast().hadLeader()
                && cluster.worker(leader.worker()).runsOn(leader)
                && !holds(leader, state.partition(), position);
    }

    private boolean holds(Member member, int partition, LogPosition position) {
        return cluster.worker(member.worker()).holdsOnDisk(partition, position);
    }
}
