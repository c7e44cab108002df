package io.quorate.simulation.check;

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
 * Checks that no possible election can lose an acknowledged write or a committed entry: whichever fence quorum replies,
 * the winning log must contain it. Runs on each acknowledgement, metadata commit and disk loss.
 *
 * <p>Logs that share an entry also share all earlier entries, so only the last one of each partition is checked.
 */
public final class DurabilityCheck {
    private final SimulatedCluster cluster;
    private final Map<Integer, LogPosition> last = new HashMap<>();

    public DurabilityCheck(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    public void acknowledged(int partition, LogPosition position) {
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
        if (position == null || cluster.controllers.isStale()) {
            return;
        }
        cluster.controllers.committedState().partition(partition).ifPresent(state -> {
            boolean survives = state.retained().stream()
                    .map(RetainedConfiguration::configuration)
                    .anyMatch(each -> survivesEveryElection(each, partition, position));
            if (!survives || lastLeaderIsMissing(state, position)) {
                throw new Violation(
                        Invariant.ACKNOWLEDGED_IS_FENCE_PROOF,
                        "partition %d: committed %s could be lost in the election for term %d: %s"
                                .formatted(partition, position, state.term(), state.retained()));
            }
        });
    }

    /** A member that is missing the entry can win only if a fence quorum has logs that are not ahead of its own. */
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

    /** The most recently elected leader can complete a fence alone, so it must have the entry. */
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
