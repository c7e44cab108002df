package io.quorate.simulation.cluster;

import io.quorate.core.cluster.Member;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.ControllerRules;
import io.quorate.core.controller.state.PartitionState;
import io.quorate.core.controller.state.RetainedConfiguration;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.worker.WorkerCore;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Counts which faults hit which protocol steps, and how often rare events occurred, in one or many runs. */
public final class Coverage {
    /** A protocol step that a fault can interrupt. */
    public enum Step {
        /** A leader is serving. */
        LEADING,
        /** A leader has not committed its barrier yet. */
        BEFORE_BARRIER,
        /** A leader is unaware that a higher term has started. */
        SUPERSEDED,
        /** A follower is accepting entries. */
        FOLLOWING,
        /** The log has entries that are not committed. */
        UNCOMMITTED_TAIL,
        /** A leader has acknowledged a relaxed write that is not committed. */
        RELEASED,

        /** The disk has not synced everything that was written. */
        UNSYNCED_TAIL,
        /** The disk backlog is so large that entries from other leaders are rejected. */
        DISK_BEHIND,
        /** A granted lease has not expired. */
        LEASE_GRANTED,
        /** A fence is waiting for a lease to expire. */
        FENCE_AWAITS_LEASE,
        /** A leader has an intent or a decision of a transaction. */
        TRANSACTION_OPEN,
        /** A key is being read from the store. */
        LOADING,
        CHECKPOINT,
        SENDING_SNAPSHOT,
        /** Entries are retained for a replica that received a snapshot and has not caught up. */
        CATCHING_UP,
        /** Some chunks of a snapshot have arrived. */
        RECEIVING_SNAPSHOT,
        INSTALLING_SNAPSHOT,
        /** A term has no leader yet. */
        ELECTION,
        /** Some members have replied to a fence, but not a fence quorum. */
        MINORITY_FENCED,
        /** Several configurations have to be fenced. */
        SEVERAL_CONFIGURATIONS,
        /** Learners are catching up to replace replicas. */
        LEARNING,
        /** A replacement's new configuration is not established yet. */
        NEW_CONFIGURATION
    }

    /** A rare event that the seeds must cover. */
    public enum RareEvent implements Counted {
        /** Inputs that arrived while a worker was busy were handled in one iteration. */
        INPUTS_BATCHED,
        TERM_WITHOUT_LEADER,
        LEADER_NEVER_ESTABLISHED,
        REPLACEMENT_DONE,
        REPLACEMENT_ABORTED,
        SNAPSHOT_INSTALLED,
        /** An entry that stayed unapplied for long was rewritten at the end of the log. */
        ENTRY_REWRITTEN,
        STALE_DISK_DETECTED,
        CORRUPTION_DETECTED,
        OUTCOME_UNKNOWN,
        WRITE_REJECTED,
        WRITE_THROTTLED,
        /** Unflushed writes filled so much memory that other writes had to wait. */
        MEMORY_REDUCED,
        REJECTED_DISK_FULL,
        CONDITION_FAILED,
        /** A read was served with bounded staleness. */
        BOUNDED_READ_BY_FOLLOWER,
        PARTITION_CLEARED,
        /** A write returned fewer acknowledgements than requested. */
        TOO_FEW_ACKS,
        /** A write returned its timing breakdown. */
        WRITE_EXPLAINED,
        PAGE_SCANNED,
        CHANGE_WATCHED,
        /** A watch tried to resume at a position that is no longer retained. */
        WATCH_POSITION_GONE,
        KEY_EXPIRED,
        /** A retried write returned an outcome. */
        RETRY_DEDUPLICATED,
        /** A retried write returned the outcome that an earlier leader had logged. */
        RETRY_DEDUPLICATED_AFTER_FAILOVER,
        /** A write was rejected because the limit of idempotency records was reached. */
        IDEMPOTENCY_FULL,
        SESSION_ENDED,
        /** A write was retried after its session had discarded the outcome. */
        OUTCOME_DISCARDED,
        /** A change of REPLICAS or WRITE_QUORUM was committed. */
        SETTINGS_CHANGED,
        /** A drained worker had no replicas left and was stopped. */
        DRAIN_DONE,
        /** A drain was cancelled before it completed. */
        DRAIN_CANCELLED,
        CONTROLLER_ADDED,
        CONTROLLER_REMOVED,
        /** A Redis request was answered after the gateway had sent it again. */
        REDIS_RETRIED,
        /** A leader ran only the first commands of a request. */
        REDIS_PIPELINE_SPLIT,
        REDIS_TIMED_OUT,
        MESSAGE_DELIVERED,
        /** A blocking pop returned an element after it had waited. */
        BLOCKED_POP_SERVED,
        /** A collection with pages was deleted, replaced or expired. */
        PAGES_DROPPED,
        /** The last pages that a trim had detached were deleted. */
        GARBAGE_RECLAIMED,
        /** A participant applied a decision in a later term than that of its intent. */
        TRANSACTION_SURVIVED_FAILOVER,
        /** A restore point had a decision that a participant had not applied yet. */
        RESTORE_RESOLVED_TRANSACTION,
        /** A restore point fell between the entries of a large write. */
        RESTORE_RESOLVED_LARGE_WRITE,
        /** EXEC failed because a watched key had been created and removed. */
        WATCH_NOTICED_REMOVAL,
        /** Power failures have lost an acknowledged write of a relaxed database. */
        RELAXED_WRITE_LOST,

        PAGE_LISTED,
        UPGRADE_ROLLED_BACK,
        UPGRADE_DONE,
        SALVAGED
    }

    /** A step of a cluster's growth that a crash can interrupt. */
    public enum GrowthStep {
        /** The first node has not placed the partitions yet. */
        CREATING,
        /** A node runs, and the metadata does not have its controller yet. */
        JOINING,
        COPYING_TO_SECOND,
        /** Two nodes have every partition, and one votes. */
        TWO_NODES,
        ADDING_VOTER,
        TWO_VOTERS,
        COPYING_TO_THIRD,
        /** Some partitions do not have the write quorum of 2 yet. */
        RAISING_QUORUM,
        REMOVING_VOTER
    }

    /** A rare event that the runs with growth must cover. */
    public enum GrowthEvent implements Counted {
        /** Two nodes were joining at the same time. */
        JOINS_RACED,
        /** The cluster grew without faults, so that every call had to succeed. */
        GREW_WITHOUT_FAULTS,
        VOTE_CHANGE_FAILED,
        /** A change of the group took effect after its controller had failed. */
        VOTE_CHANGE_SURVIVED_FAILOVER,
        /** A group of two became a group of one again. */
        SECOND_VOTE_REMOVED,
        /** A node that had lost its vote got it again. */
        VOTE_REGAINED,
        /** A voter returned with an empty disk. */
        VOTER_LOST_DISK,
        /** The active controller gave up its leadership in order to lose its vote. */
        ACTIVE_STEPPED_DOWN
    }

    /** Something that may occur in a run. */
    public sealed interface Counted {}

    /** A crash of the node with the active controller, or of another one. */
    public record Crash(GrowthStep step, boolean ofActive) implements Counted {}

    private record Fault(FaultKind kind) implements Counted {}

    private record Hit(FaultKind kind, Step step) implements Counted {}

    private record Fenced(long term, Set<Member> members) {}

    private final Map<Counted, Long> counts = new HashMap<>();
    private final Map<Integer, Fenced> fenced = new HashMap<>();
    private final Set<Feature> used = EnumSet.noneOf(Feature.class);

    /** For each run that was added, the features that had an effect. */
    private final List<Set<Feature>> usedByRun = new ArrayList<>();

    /** Records that the feature has had an effect in this run. */
    public void used(Feature feature) {
        used.add(feature);
    }

    /** Returns the number of added runs in which both features had an effect. */
    public long runsWith(Feature one, Feature other) {
        return usedByRun.stream()
                .filter(run -> run.contains(one) && run.contains(other))
                .count();
    }

    /** Returns how often this kind of fault hit the step. */
    public long hits(FaultKind kind, Step step) {
        return count(new Hit(kind, step));
    }

    /** Returns how often any fault hit the step. */
    public long hits(Step step) {
        return Stream.of(FaultKind.values()).mapToLong(kind -> hits(kind, step)).sum();
    }

    public long injected(FaultKind kind) {
        return count(new Fault(kind));
    }

    public int injected() {
        return (int) Stream.of(FaultKind.values()).mapToLong(this::injected).sum();
    }

    public long count(Counted what) {
        return counts.getOrDefault(what, 0L);
    }

    /** Adds the coverage of one run. */
    public void add(Coverage other) {
        usedByRun.add(other.used);
        other.counts.forEach((what, count) -> counts.merge(what, count, Long::sum));
    }

    public void record(Counted what) {
        counts.merge(what, 1L, Long::sum);
    }

    void onDirectiveReply(DirectiveReply response) {
        if (response instanceof DirectiveReply.Fenced done) {
            Fenced before = fenced.get(done.partition());
            if (before == null || before.term() < done.term()) {
                before = new Fenced(done.term(), new HashSet<>());
                fenced.put(done.partition(), before);
            }
            if (before.term() == done.term()) {
                before.members().add(done.from());
            }
        }
    }

    /**
     * Records a fault that is about to hit a worker.
     *
     * @param core empty while the worker is down
     * @param unsynced whether its disk has unsynced writes
     */
    public void recordFault(
            FaultKind kind, Member member, Optional<WorkerCore> core, boolean unsynced, ClusterState state) {
        Set<Step> steps = EnumSet.noneOf(Step.class);
        for (Step step : Step.values()) {
            addIf(steps, step, core.isPresent() && isIn(core.get(), step, state));
        }
        addIf(steps, Step.UNSYNCED_TAIL, unsynced);
        state.partitions().values().stream()
                .filter(partition -> partition.needs(member))
                .forEach(partition -> stepsOf(partition, steps));
        recordHits(kind, steps);
    }

    public void recordFault(FaultKind kind, ClusterState state) {
        recordHits(kind, stepsOf(state));
    }

    private void recordHits(FaultKind kind, Set<Step> steps) {
        record(new Fault(kind));
        steps.forEach(step -> record(new Hit(kind, step)));
    }

    /** Returns the controller-side steps that any partition is in. */
    public Set<Step> stepsOf(ClusterState state) {
        Set<Step> steps = EnumSet.noneOf(Step.class);
        state.partitions().values().forEach(partition -> stepsOf(partition, steps));
        return steps;
    }

    /** Whether any replica of the worker is in the step. */
    public static boolean isIn(WorkerCore core, Step step, ClusterState state) {
        return ReplicaInspector.all(core).stream().anyMatch(replica -> replica.isIn(step, core, state));
    }

    private void stepsOf(PartitionState partition, Set<Step> steps) {
        boolean election = partition.elected().isEmpty();
        addIf(steps, Step.ELECTION, election);
        addIf(steps, Step.MINORITY_FENCED, election && minorityReplied(partition));
        addIf(steps, Step.SEVERAL_CONFIGURATIONS, partition.retained().size() > 1);
        addIf(steps, Step.LEARNING, partition.inCatchUpPhase());
        addIf(steps, Step.NEW_CONFIGURATION, partition.inLastPhase() && !partition.established());
    }

    private boolean minorityReplied(PartitionState partition) {
        Fenced replies = fenced.get(partition.partition());
        return replies != null
                && replies.term() == partition.term()
                && partition.retained().stream()
                        .map(RetainedConfiguration::configuration)
                        .anyMatch(each -> {
                            long count = ControllerRules.count(each, replies.members());
                            return count > 0 && count < each.fenceQuorum();
                        });
    }

    private static void addIf(Set<Step> steps, Step step, boolean holds) {
        if (holds) {
            steps.add(step);
        }
    }
}
