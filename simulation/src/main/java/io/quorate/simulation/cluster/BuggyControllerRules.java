package io.quorate.simulation.cluster;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RetainedConfiguration;
import io.quorate.core.message.PartitionReport.PeerProgress;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The controller rules, with the injected bug if there is one. */
record BuggyControllerRules(Optional<InjectedBug> bug, int partitions, int initialLevel) implements ControllerRules {
    private boolean is(InjectedBug candidate) {
        return bug.filter(candidate::equals).isPresent();
    }

    @Override
    public boolean fenceIsComplete(PartitionState partition, Set<Member> replied, Predicate<Member> lost) {
        return (is(InjectedBug.SKIP_THE_FENCE) && !replied.isEmpty())
                || (is(InjectedBug.FENCE_WITH_TOO_FEW) && allButOneReplied(partition, replied))
                || (is(InjectedBug.FENCE_ONE_CONFIGURATION) && lastReplied(partition, replied))
                || STANDARD.fenceIsComplete(partition, replied, lost);
    }

    private static boolean allButOneReplied(PartitionState partition, Set<Member> replied) {
        return partition.retained().stream()
                .map(RetainedConfiguration::configuration)
                .allMatch(each -> ControllerRules.count(each, replied) >= Math.max(1, each.fenceQuorum() - 1));
    }

    private static boolean lastReplied(PartitionState partition, Set<Member> replied) {
        if (partition.retained().isEmpty()) {
            return false;
        }
        Configuration last = partition.retained().getLast().configuration();
        return ControllerRules.count(last, replied) >= last.fenceQuorum();
    }

    @Override
    public boolean distrustsRestartedMember(ClusterState state) {
        return !is(InjectedBug.RESTARTED_MEMBER_DECIDES) && STANDARD.distrustsRestartedMember(state);
    }

    @Override
    public boolean isStaleDisk(Watermark started, Watermark reported) {
        Watermark compared = new Watermark(
                is(InjectedBug.WATERMARK_IGNORES_START) ? 0 : reported.confirmed(),
                is(InjectedBug.WATERMARK_IGNORES_SEQUENCE) ? 0 : reported.sequence());
        return !is(InjectedBug.OLD_DISK_VOTES) && STANDARD.isStaleDisk(started, compared);
    }

    @Override
    public boolean provesLostMetadata(long committed, long reported) {
        return !is(InjectedBug.SURVIVOR_DOES_NOT_LISTEN)
                && !is(InjectedBug.TWO_CONTROLLERS_DECIDE)
                && STANDARD.provesLostMetadata(committed, reported);
    }

    @Override
    public boolean matchesSettings(Configuration configuration, ClusterSettings settings) {
        return is(InjectedBug.QUORUM_STAYS)
                ? configuration.members().size() == settings.replicas()
                : STANDARD.matchesSettings(configuration, settings);
    }

    @Override
    public boolean hasCaughtUp(PeerProgress learner, long fedFromIndex) {
        return is(InjectedBug.DRAIN_BEFORE_COPY)
                || STANDARD.hasCaughtUp(
                        learner, is(InjectedBug.DRAIN_NEVER_SATISFIED) ? fedFromIndex + 1 : fedFromIndex);
    }

    @Override
    public int grownReplicas(int current, int possible) {
        return is(InjectedBug.REPLICAS_FOLLOW_NODES) ? possible : STANDARD.grownReplicas(current, possible);
    }

    @Override
    public boolean replacesVoter(boolean hasSpare) {
        return !is(InjectedBug.VOTE_STAYS_WITH_THE_DEAD) && STANDARD.replacesVoter(hasSpare);
    }

    @Override
    public int level(Collection<Software> processes) {
        return STANDARD.level(processes.stream()
                .filter(software -> !is(InjectedBug.LEVEL_IGNORES_THE_SILENT) || !software.equals(Software.UNKNOWN))
                .toList());
    }

    /** Low enough that repairs are queued even with only four partitions. */
    @Override
    public int maxConcurrentRepairs() {
        return Math.clamp(partitions / 2, 2, STANDARD.maxConcurrentRepairs());
    }
}
