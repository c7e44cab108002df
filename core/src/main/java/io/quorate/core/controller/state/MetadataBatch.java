package io.quorate.core.controller.state;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.controller.state.MetadataRecord.LeadersElected;
import io.quorate.core.controller.state.MetadataRecord.LeadersEstablished;
import io.quorate.core.controller.state.MetadataRecord.LearnersChanged;
import io.quorate.core.controller.state.MetadataRecord.TermsStarted;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects the records of one metadata command, with at most one change per partition. */
public final class MetadataBatch {
    private final List<MetadataRecord> clusterRecords = new ArrayList<>();
    private final List<TermsStarted.Start> starts = new ArrayList<>();
    private final List<LeadersElected.Election> elections = new ArrayList<>();
    private final List<LeadersEstablished.Establishment> establishments = new ArrayList<>();
    private final List<LearnersChanged.LearnerChange> learnerChanges = new ArrayList<>();

    private final SortedMap<String, Integer> planned = new TreeMap<>();
    /** The reason for each new term, by partition. */
    public final Map<Integer, String> termReasons = new TreeMap<>();
    /** The reason for each started or aborted move, by partition. */
    public final Map<Integer, String> moveReasons = new TreeMap<>();

    private final Map<String, Integer> repairs = new TreeMap<>();
    private int balances;

    /** Adds a record that is not about a partition. Such records are applied first. */
    public void add(MetadataRecord record) {
        clusterRecords.add(record);
    }

    public void startFirstTerm(int partition, Configuration configuration) {
        starts.add(new TermsStarted.Start(partition, 0, 1, configuration));
    }

    /** Starts a term that is higher than any term known to be on a disk. */
    public void startTerm(PartitionState state, long termOnDisk, Configuration configuration, String reason) {
        long term = Math.max(state.term(), termOnDisk) + 1;
        starts.add(new TermsStarted.Start(state.partition(), state.term(), term, configuration));
        termReasons.put(state.partition(), reason);
    }

    public void elect(PartitionState state, ElectedLeader elected) {
        elections.add(new LeadersElected.Election(state.partition(), state.term(), elected));
    }

    public void establish(PartitionState state) {
        establishments.add(new LeadersEstablished.Establishment(state.partition(), state.term()));
    }

    public void startMove(PartitionState state, List<Member> learners, Move move, String reason) {
        learnerChanges.add(
                new LearnersChanged.LearnerChange(state.partition(), state.term(), learners, Optional.of(move)));
        learners.forEach(learner -> planned.merge(learner.worker(), 1, Integer::sum));
        moveReasons.put(state.partition(), reason);
        switch (move.kind()) {
            case REPAIR ->
                Stream.concat(state.configuration().members().stream(), learners.stream())
                        .forEach(member -> repairs.merge(member.worker(), 1, Integer::sum));
            case BALANCE -> balances++;
        }
    }

    public void abortMove(PartitionState state, String reason) {
        learnerChanges.add(
                new LearnersChanged.LearnerChange(state.partition(), state.term(), List.of(), Optional.empty()));
        moveReasons.put(state.partition(), reason);
    }

    /** Returns the number of replicas that this batch assigns to the worker. */
    public int planned(String worker) {
        return planned.getOrDefault(worker, 0);
    }

    /** Returns the number of repairs with the worker that this batch starts. */
    public int repairs(String worker) {
        return repairs.getOrDefault(worker, 0);
    }

    /** Returns the number of moves that this batch starts or aborts. */
    public int moves() {
        return learnerChanges.size();
    }

    public int balances() {
        return balances;
    }

    /** Returns the number of terms that this batch starts. */
    public int starts() {
        return starts.size();
    }

    public boolean isEmpty() {
        return clusterRecords.isEmpty()
                && starts.isEmpty()
                && elections.isEmpty()
                && establishments.isEmpty()
                && learnerChanges.isEmpty();
    }

    public List<MetadataRecord> records() {
        List<MetadataRecord> all = new ArrayList<>(clusterRecords);
        if (!starts.isEmpty()) {
            all.add(new TermsStarted(starts));
        }
        if (!elections.isEmpty()) {
            all.add(new LeadersElected(elections));
        }
        if (!establishments.isEmpty()) {
            all.add(new LeadersEstablished(establishments));
        }
        if (!learnerChanges.isEmpty()) {
            all.add(new LearnersChanged(learnerChanges));
        }
        return all;
    }
}
