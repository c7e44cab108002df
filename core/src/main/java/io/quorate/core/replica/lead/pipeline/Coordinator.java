package io.quorate.core.replica.lead.pipeline;

import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.core.activity.TransactionCounts;
import io.quorate.core.cluster.Now;
import io.quorate.core.log.Entry;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.entry.TransactionLog;
import io.quorate.core.replica.lock.Pauses;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.transaction.TransactionId;
import io.quorate.core.transaction.TransactionPlan;
import io.quorate.core.transaction.TransactionRecord.Decision;
import io.quorate.core.transaction.TransactionReply;
import io.quorate.core.transaction.TransactionRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A leader as the coordinator of transactions: it knows which may still commit, logs their decisions, and sends those to the
 * participants until they have applied them. Aborts are not logged: whatever it does not know has aborted (presumed abort).
 */
public final class Coordinator implements LeaderComponent {
    private static final long CALL_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    /** The delay before a commit is sent again, and for which the removal of a decision waits for another change. */
    private static final long DELAY_NANOS = 50 * Now.NANOS_PER_MILLI;

    private static final class Decided {
        final int row;
        final TransactionId id;
        final Map<Integer, Entry> unacknowledged;

        Decided(int row, Decision decision) {
            this.row = row;
            this.id = decision.id();
            this.unacknowledged = new TreeMap<>(decision.changes());
        }
    }

    final TransactionCounts counts;
    final Map<Integer, Revision> horizons;

    /** What ends each transaction's wait for another partition, so that its gateway hears that it was not applied. */
    final Set<Runnable> onStepDown = new LinkedHashSet<>();

    private final LeaderContext leader;
    private final Replica replica;
    private final WorkerContext context;
    private final OpenEntry openEntry;
    private final TransactionLog log;
    private final Map<TransactionId, TransactionPlan> active = new LinkedHashMap<>();
    private final Map<TransactionId, Decided> decisions = new LinkedHashMap<>();
    public final Pauses pauses;
    private final List<Decided> finished = new ArrayList<>();
    private List<Runnable> retries = new ArrayList<>();
    private long dueNanos = Long.MAX_VALUE;
    private long lastNumber;

    public Coordinator(
            LeaderContext leader, TransactionLog log, TransactionCounts counts, Map<Integer, Revision> horizons) {
        this.leader = leader;
        this.counts = counts;
        this.horizons = horizons;
        this.replica = leader.replica();
        this.context = leader.worker();
        this.openEntry = leader.openEntry();
        this.log = log;
        this.pauses = new Pauses(context, leader.term().number, active.values());
    }

    /** @param maxReadBytes the limit on the values that it reads */
    public Transaction newTransaction(TransactionPlan plan, long deadlineNanos, long maxReadBytes) {
        return new Transaction(leader, this, plan, deadlineNanos, maxReadBytes);
    }

    public int decisions() {
        return decisions.size();
    }

    boolean isFull() {
        return active.size() + decisions.size() + pauses.waiting() >= TransactionLog.MAX_OPEN;
    }

    public void inherit(int row, Decision decision) {
        decisions.put(decision.id(), new Decided(row, decision));
        if (context.rules.enforces(Rule.LEADER_INHERITS_DECISIONS)) {
            sendCommits(decision.id());
        }
    }

    /** Starts an attempt, which must be {@linkplain #end ended}. */
    TransactionId begin(TransactionPlan plan) {
        TransactionId id = new TransactionId(replica.partition, leader.term().number, ++lastNumber);
        active.put(id, plan);
        return id;
    }

    /** Adds the decision to the open entry, which has the transaction's other changes. */
    void decide(Decision decision) {
        decisions.put(decision.id(), new Decided(log.add(decision), decision));
    }

    /**
     * Ends an attempt, and unlocks its keys in these partitions.
     *
     * @param isEvaluated whether it has read this partition. Its locks are then held until the log so far is committed,
     *     because that is when it takes effect
     */
    void end(TransactionId id, List<Integer> participants, boolean isEvaluated) {
        boolean waits = isEvaluated
                && (decisions.containsKey(id)
                        ? context.rules.enforces(Rule.DECISION_AWAITS_COMMIT)
                        : context.rules.enforces(Rule.LOCKS_LAST_UNTIL_COMMIT));
        leader.commits().await(waits ? openEntry.lastAssignedIndex() : 0, () -> {
            active.remove(id);
            Decided decided = decisions.get(id);
            for (int partition : participants) {
                if (decided == null || !decided.unacknowledged.containsKey(partition)) {
                    release(id, partition);
                }
            }
            sendCommits(id);
            pauses.poll();
        });
    }

    /** If the request is lost, the participant will ask. */
    void release(TransactionId id, int partition) {
        context.calls.send(partition, new TransactionRequest.Release(id), context.nanos() + CALL_NANOS, _ -> {});
    }

    private void sendCommits(TransactionId id) {
        Decided decided = decisions.get(id);
        if (decided != null) {
            decided.unacknowledged.forEach((partition, changes) -> sendCommit(decided, partition, changes));
        }
    }

    private void sendCommit(Decided decided, int partition, Entry changes) {
        context.calls.send(
                partition, new TransactionRequest.Commit(decided.id, changes), context.nanos() + CALL_NANOS, reply -> {
                    if (!(reply instanceof TransactionReply.Done)
                            && context.rules.enforces(Rule.DECISION_IS_REPEATED)) {
                        retries.add(() -> sendCommit(decided, partition, changes));
                        schedule();
                    } else if (decided.unacknowledged.remove(partition) != null && decided.unacknowledged.isEmpty()) {
                        finished.add(decided);
                        schedule();
                    }
                });
    }

    private void schedule() {
        dueNanos = Math.min(dueNanos, context.nanos() + DELAY_NANOS);
        context.wakeBy(dueNanos);
    }

    /** Removes the decisions that all participants have applied, if that costs no entry of its own. */
    public void flush() {
        if (!finished.isEmpty() && !openEntry.changes.isEmpty()) {
            forget();
        }
    }

    private void forget() {
        for (Decided decided : finished) {
            decisions.remove(decided.id);
            log.remove(decided.row);
        }
        finished.clear();
    }

    /** Needs no lease: no later leader can commit an attempt of this term or an earlier one that this log lacks. */
    public void mayRelease(Origin origin, TransactionId id) {
        boolean hasAborted = !decisions.containsKey(id)
                && context.rules.presumesAbort(id.term(), leader.term().number, active.containsKey(id));
        replica.reply(origin, hasAborted ? TransactionReply.DONE : TransactionReply.REFUSED);
    }

    /** The lease shows that no successor has committed transactions during the pause. */
    public void resume(Origin origin, TransactionReply.Paused pause, long deadlineNanos) {
        TransactionReply reply = pauses.resume(pause) ? TransactionReply.DONE : TransactionReply.REFUSED;
        leader.lease()
                .confirm(
                        origin,
                        context.nanos(),
                        deadlineNanos,
                        () -> replica.reply(origin, reply),
                        detail -> replica.reply(origin, new TransactionReply.NotServed(Problem.NO_QUORUM, detail)));
    }

    @Override
    public void tick() {
        pauses.poll();
        if (dueNanos > context.nanos()) {
            context.wakeBy(dueNanos);
            return;
        }
        dueNanos = Long.MAX_VALUE;
        forget();
        List<Runnable> due = retries;
        retries = new ArrayList<>();
        due.forEach(Runnable::run);
    }

    @Override
    public void stepDown() {
        pauses.stepDown();
        List<Runnable> waiting = List.copyOf(onStepDown);
        onStepDown.clear();
        waiting.forEach(Runnable::run);
    }
}
