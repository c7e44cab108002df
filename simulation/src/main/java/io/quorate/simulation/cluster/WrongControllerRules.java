package io.quorate.simulation.cluster;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Software;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.KeptConfiguration;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.message.PartitionReport.PeerProgress;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The rules of a controller, one of them made wrong if there is a plant. */
record WrongControllerRules(Optional<Plant> plant) implements ControllerRules {
    private boolean is(Plant wrong) {
        return plant.filter(wrong::equals).isPresent();
    }

    @Override
    public boolean fenceIsComplete(PartitionState partition, Set<Member> answered, Predicate<Member> lost) {
        return (is(Plant.SKIP_THE_FENCE) && !answered.isEmpty())
                || (is(Plant.FENCE_WITH_TOO_FEW) && almostAnswered(partition, answered))
                || (is(Plant.FENCE_ONE_CONFIGURATION) && lastAnswered(partition, answered))
                || STANDARD.fenceIsComplete(partition, answered, lost);
    }

    private static boolean almostAnswered(PartitionState partition, Set<Member> answered) {
        return partition.kept().stream()
                .map(KeptConfiguration::configuration)
                .allMatch(each -> ControllerRules.count(each, answered) >= Math.max(1, each.fenceQuorum() - 1));
    }

    private static boolean lastAnswered(PartitionState partition, Set<Member> answered) {
        if (partition.kept().isEmpty()) {
            return false;
        }
        Configuration last = partition.kept().getLast().configuration();
        return ControllerRules.count(last, answered) >= last.fenceQuorum();
    }

    @Override
    public boolean isOldCopy(Watermark started, Watermark reported) {
        Watermark compared = new Watermark(
                is(Plant.WATERMARK_IGNORES_START) ? 0 : reported.confirmed(),
                is(Plant.WATERMARK_IGNORES_SEQUENCE) ? 0 : reported.sequence());
        return !is(Plant.OLD_DISK_VOTES) && STANDARD.isOldCopy(started, compared);
    }

    @Override
    public boolean provesLostDecisions(long decided, long reported) {
        return !is(Plant.SURVIVOR_DOES_NOT_LISTEN)
                && !is(Plant.TWO_CONTROLLERS_DECIDE)
                && STANDARD.provesLostDecisions(decided, reported);
    }

    @Override
    public boolean meets(Configuration configuration, ClusterSettings settings) {
        return is(Plant.QUORUM_STAYS)
                ? configuration.members().size() == settings.replicas()
                : STANDARD.meets(configuration, settings);
    }

    @Override
    public boolean isCopied(PeerProgress learner, long fedFromIndex) {
        return is(Plant.DRAIN_BEFORE_COPY)
                || STANDARD.isCopied(learner, is(Plant.DRAIN_NEVER_SATISFIED) ? fedFromIndex + 1 : fedFromIndex);
    }

    @Override
    public int level(Collection<Software> processes) {
        return STANDARD.level(processes.stream()
                .filter(runs -> !is(Plant.LEVEL_IGNORES_THE_SILENT) || !runs.equals(Software.UNKNOWN))
                .toList());
    }

    /** So few that partitions wait for their turn, though there are only four. */
    @Override
    public int repairsAtOnce() {
        return 2;
    }
}
