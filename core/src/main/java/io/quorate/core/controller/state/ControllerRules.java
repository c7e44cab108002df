package io.quorate.core.controller.state;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.message.PartitionReport.PeerProgress;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The controller's safety rules. The simulation overrides single methods to inject bugs. */
public interface ControllerRules {
    ControllerRules STANDARD = new ControllerRules() {};

    /**
     * Whether the members that replied to a fence together hold every committed entry. They do if they include F
     * members of every retained configuration, or the most recently elected leader. TLA+ action {@code Elect} of the
     * specification.
     *
     * <p>Before the first leader, nothing is committed and any reply would be safe. The fence then waits for a write
     * quorum, less the lost members, so that the leader can make progress.
     */
    default boolean fenceIsComplete(PartitionState partition, Set<Member> replied, Predicate<Member> lost) {
        List<RetainedConfiguration> retained = partition.retained();
        if (retained.isEmpty()) {
            Configuration first = partition.configuration();
            long lostMembers = first.members().stream().filter(lost).count();
            return count(first, replied) >= Math.max(1, first.writeQuorum() - lostMembers);
        }
        return replied.contains(retained.getLast().elected().leader())
                || retained.stream()
                        .map(RetainedConfiguration::configuration)
                        .allMatch(each -> count(each, replied) >= each.fenceQuorum());
    }

    /**
     * Whether the reply of a member that has just restarted needs those of the other members. It may have lost power, and with
     * it entries on which relaxed replies depend. TLA+ action {@code ElectCarefully}.
     */
    default boolean distrustsRestartedMember(ClusterState state) {
        return state.redisConfig().hasRelaxed();
    }

    /** Whether a disk that starts with this watermark is stale. TLA+ action {@code Register}. */
    default boolean isStaleDisk(Watermark started, Watermark reported) {
        return started.isBehind(reported);
    }

    /** Whether a term or map version reported by a worker proves that the controller has lost committed metadata. */
    default boolean provesLostMetadata(long committed, long reported) {
        return reported > committed;
    }

    /** Whether the configuration has the replica count and write quorum that the settings require. */
    default boolean matchesSettings(Configuration configuration, ClusterSettings settings) {
        return configuration.members().size() == settings.replicas()
                && configuration.writeQuorum() == settings.effectiveWriteQuorum();
    }

    /**
     * Returns how many of a worker's partitions may be repaired or reconfigured concurrently. This exceeds {@code maxConcurrentMoves}, because
     * repairs must finish before a second failure.
     */
    default int maxConcurrentRepairs() {
        return 32;
    }

    /**
     * Whether a learner may replace a replica on a drained worker.
     *
     * @param targetIndex the end of the leader's log when the leader began replicating to the learner
     */
    default boolean hasCaughtUp(PeerProgress learner, long targetIndex) {
        return learner.hasCaughtUp() && learner.matchIndex() >= targetIndex;
    }

    /** Returns REPLICAS of a cluster that grows by itself, given how many its running nodes allow. */
    default int grownReplicas(int current, int possible) {
        return Math.max(current, possible);
    }

    /** Whether a voter that is down loses its vote. Without a spare, the group would only become smaller. */
    default boolean replacesVoter(boolean hasSpare) {
        return hasSpare;
    }

    /** Returns the feature level at which a new cluster starts. */
    default int initialLevel() {
        return FeatureLevel.CURRENT;
    }

    /** Returns the lowest feature level of the nodes. That of a node that has not reported is the lowest. */
    default int level(Collection<Software> nodes) {
        return nodes.stream().mapToInt(Software::level).min().orElse(FeatureLevel.FIRST);
    }

    /** Counts the given members that belong to the configuration. */
    static long count(Configuration configuration, Set<Member> members) {
        return configuration.members().stream().filter(members::contains).count();
    }
}
