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

/** What a controller decides by. The defaults are the rules of the product; a simulation makes one of them wrong. */
public interface ControllerRules {
    /** The rules of the product. */
    ControllerRules STANDARD = new ControllerRules() {};

    /**
     * Whether a fence is complete: whether the answers of these members together hold everything that was ever
     * committed. They do when F members of every kept configuration have answered, or the leader of the greatest term
     * in which one was elected. Action {@code Elect} of the protocol.
     *
     * <p>Before the first leader nothing was committed and any answer would do; then as many are awaited as the leader
     * needs to work, less those that are lost.
     */
    default boolean fenceIsComplete(PartitionState partition, Set<Member> replied, Predicate<Member> lost) {
        List<RetainedConfiguration> retained = partition.retained();
        if (retained.isEmpty()) {
            Configuration first = partition.configuration();
            long gone = first.members().stream().filter(lost).count();
            return count(first, replied) >= Math.max(1, first.writeQuorum() - gone);
        }
        return replied.contains(retained.getLast().elected().leader())
                || retained.stream()
                        .map(RetainedConfiguration::configuration)
                        .allMatch(each -> count(each, replied) >= each.fenceQuorum());
    }

    /** Whether a disk that starts with this watermark is an old copy. Action {@code Register}. */
    default boolean isStaleDisk(Watermark started, Watermark reported) {
        return started.isBehind(reported);
    }

    /** Whether a term or map version that a worker has shows that the controller's state lacks decisions. */
    default boolean provesLostMetadata(long committed, long reported) {
        return reported > committed;
    }

    /** Whether the configuration is what the settings ask for, whoever its members are. */
    default boolean matchesSettings(Configuration configuration, ClusterSettings settings) {
        return configuration.members().size() == settings.replicas()
                && configuration.writeQuorum() == settings.effectiveWriteQuorum();
    }

    /**
     * How many partitions are repaired, or take over other settings, at a time. This is more than MOVES_AT_ONCE because
     * a second loss must not find them unrepaired.
     */
    default int maxConcurrentRepairs() {
        return 32;
    }

    /**
     * Whether a learner may take the place of a replica that is drained.
     *
     * @param targetIndex where the leader's log ended once it fed the learner
     */
    default boolean hasCaughtUp(PeerProgress learner, long targetIndex) {
        return learner.close() && learner.matchIndex() >= targetIndex;
    }

    /** The level that all these processes have; one that is not heard may run the first release. */
    default int level(Collection<Software> processes) {
        return processes.stream().mapToInt(Software::level).min().orElse(FeatureLevel.FIRST);
    }

    /** How many of the members belong to the configuration. */
    static long count(Configuration configuration, Set<Member> members) {
        return configuration.members().stream().filter(members::contains).count();
    }
}
