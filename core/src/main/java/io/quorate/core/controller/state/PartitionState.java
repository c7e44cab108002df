package io.quorate.core.controller.state;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The committed metadata of one partition. Immutable.
 *
 * @param term the current term, which is the highest one started; from 1
 * @param configuration the configuration of {@code term}
 * @param elected the leader of {@code term}, once one is elected
 * @param establishedTerm the highest term whose leader is known to have committed its barrier; 0 if none
 * @param retained the last established configuration and those of all later terms that had a leader, in term order;
 *     every election must fence all of them
 * @param learners the replicas that receive entries but count toward no quorum
 * @param move the move in progress; in its last phase, {@code configuration} is its target
 */
public record PartitionState(
        int partition,
        long term,
        Configuration configuration,
        Optional<ElectedLeader> elected,
        long establishedTerm,
        List<RetainedConfiguration> retained,
        List<Member> learners,
        Optional<Move> move) {
    public PartitionState {
        retained = List.copyOf(retained);
        learners = List.copyOf(learners);
    }

    static PartitionState first(int partition, long term, Configuration configuration) {
        return new PartitionState(
                partition, term, configuration, Optional.empty(), 0, List.of(), List.of(), Optional.empty());
    }

    /**
     * Starts a higher term. The previous configuration is retained only if it had a leader. TLA+ action {@code StartTerm} of
     * the specification.
     */
    PartitionState startTerm(long newTerm, Configuration next) {
        boolean aborted = inLastPhase() && !next.equals(configuration);
        List<Member> remainingLearners = aborted
                ? List.of()
                : learners.stream().filter(learner -> !next.contains(learner)).toList();
        return new PartitionState(
                partition,
                newTerm,
                next,
                Optional.empty(),
                establishedTerm,
                retained,
                remainingLearners,
                aborted ? Optional.empty() : move);
    }

    /**
     * Records the leader of the current term. Of equal configurations that are not established, only the last is
     * retained: each needs the same fence quorum, and only the latest leader can reply on behalf of all.
     */
    PartitionState elect(ElectedLeader leader) {
        List<RetainedConfiguration> extended = new ArrayList<>(retained);
        extended.removeIf(earlier ->
                earlier.term() > establishedTerm && earlier.configuration().equals(configuration));
        extended.add(new RetainedConfiguration(term, configuration, leader));
        return new PartitionState(
                partition, term, configuration, Optional.of(leader), establishedTerm, extended, learners, move);
    }

    /**
     * Records that the current leader has committed its barrier, after which only its configuration is retained. Action
     * {@code Establish} of the specification.
     */
    PartitionState establish() {
        return new PartitionState(
                partition,
                term,
                configuration,
                elected,
                term,
                List.of(retained.getLast()),
                learners,
                inLastPhase() ? Optional.empty() : move);
    }

    PartitionState withLearners(List<Member> newLearners, Optional<Move> newMove) {
        return new PartitionState(
                partition, term, configuration, elected, establishedTerm, retained, newLearners, newMove);
    }

    /** Returns the oldest retained configuration, under which writes may still be accepted. */
    public Configuration effectiveConfiguration() {
        return configurationsWithLeader().stream().findFirst().orElse(configuration);
    }

    /** Returns the retained configurations that had a leader, oldest first. */
    public List<Configuration> configurationsWithLeader() {
        return retained.stream()
                .filter(RetainedConfiguration::hadLeader)
                .map(RetainedConfiguration::configuration)
                .toList();
    }

    /** Returns the configuration that the partition will have after its current move. */
    public Configuration targetConfiguration() {
        return move.map(Move::target).orElse(configuration);
    }

    /** Returns the leader of the current term, once one is elected. */
    public Optional<Member> leader() {
        return elected.map(ElectedLeader::leader);
    }

    /** Whether the member was elected in the current term. */
    public boolean isLedBy(Member member) {
        return elected.filter(current -> current.leader().equals(member)).isPresent();
    }

    /** Whether the leader of the current term has committed its barrier. */
    public boolean established() {
        return establishedTerm == term;
    }

    /** Whether the configuration is already the target of the move. */
    public boolean inLastPhase() {
        return move.map(active -> active.target().equals(configuration)).orElse(false);
    }

    /** Whether learners are catching up for a later configuration. */
    public boolean inCatchUpPhase() {
        return move.isPresent() && !inLastPhase();
    }

    /** Whether the member holds, or is about to hold, data that the partition may need. */
    public boolean needs(Member member) {
        return configuration.contains(member) || isRetained(member) || learners.contains(member);
    }

    /** Whether the member belongs to a retained configuration. */
    public boolean isRetained(Member member) {
        return retained.stream().anyMatch(each -> each.configuration().contains(member));
    }

    /** Returns the members to which a fence of {@code term} is sent. */
    public SortedSet<Member> fenceTargets() {
        SortedSet<Member> members = new TreeSet<>(configuration.members());
        retained.forEach(each -> members.addAll(each.configuration().members()));
        return members;
    }

    public SortedSet<Member> allMembers() {
        SortedSet<Member> members = fenceTargets();
        members.addAll(learners);
        move.ifPresent(active -> members.addAll(active.target().members()));
        return members;
    }
}
