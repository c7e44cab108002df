package io.quorate.core.replica.follow;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LogRecord;
import io.quorate.core.message.Replication;
import io.quorate.core.message.Replication.Append;
import io.quorate.core.replica.rules.Invariants;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.ReplicaLog;
import io.quorate.core.replica.state.WorkerContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The role that takes entries from the leader of the replica's term. Actions {@code Accept} and {@code Acknowledge}.
 *
 * <p>What a leader confirmed counts for one term only, so a new term begins with nothing confirmed.
 */
public final class Follower {
    private final Replica replica;
    private final WorkerContext context;
    private final Fencing fencing;
    private final EntryTraces traces;
    private @Nullable Member leader;
    private long confirmed;
    private long leaderCommit;

    public Follower(Replica replica, WorkerContext context, Fencing fencing) {
        this.replica = replica;
        this.context = context;
        this.fencing = fencing;
        this.traces = new EntryTraces(replica.partition, context, this::reply);
    }

    public EntryTraces traces() {
        return traces;
    }

    public Optional<Member> leader() {
        return Optional.ofNullable(leader);
    }

    /**
     * Whether this replica has received everything that the leader of its term last reported as committed. A snapshot
     * counts as such a report, because an idle leader sends nothing after it.
     */
    public boolean isCaughtUp() {
        return confirmed > 0 && confirmed >= leaderCommit;
    }

    public void termRaised() {
        leader = null;
        confirmed = 0;
        leaderCommit = 0;
        traces.clear();
    }

    /** Follows this leader, which is the only one of the replica's term. */
    void follow(Member leaderOfTerm) {
        if (!leaderOfTerm.equals(leader)) {
            leader = leaderOfTerm;
            context.changed.set(replica.partition);
        }
    }

    /**
     * Takes the entries that this replica lacks. If its disk is behind or its memory is used up, it ignores entries as
     * if they had been lost on their way, and asks for no others; the leader sends them again when no acknowledgement
     * comes. It still learns what is committed, because that frees memory.
     */
    public void append(Append append) {
        follow(append.leader());
        if (replica.isInstalling()) {
            return;
        }
        ReplicaLog log = replica.log();
        LogPosition previous = append.previous();
        boolean fits = previous.index() < log.base().index() || log.matches(previous);
        if (context.dropsAppends() && !(fits && append.entries().isEmpty())) {
            if (fits) {
                learn(previous.index(), append.commitIndex());
            }
            return;
        }
        if (!fits) {
            reply(new Replication.Mismatch(replica.partition, replica.term(), context.self, hint(previous)));
            return;
        }
        append.entries().forEach(this::appendEntry);
        learn(previous.index() + append.entries().size(), append.commitIndex());
        if (acknowledged() >= confirmed) {
            acknowledge();
        }
    }

    private void learn(long index, long commitIndex) {
        confirm(index);
        leaderCommit = Math.max(leaderCommit, commitIndex);
        advance();
    }

    /** Notes that everything up to this index is as the leader of this term has it. */
    void confirm(long index) {
        confirmed = Math.max(confirmed, index);
    }

    private void appendEntry(Entry entry) {
        ReplicaLog log = replica.log();
        if (entry.index() <= log.base().index()) {
            return;
        }
        if (entry.index() <= log.last().index()) {
            if (!context.rules.conflicts(log.termAt(entry.index()), entry.term())) {
                return;
            }
            Invariants.check(entry.index() > replica.commitIndex(), "a committed entry would be cut");
            log.truncateFrom(entry.index());
        }
        long sequence = replica.persist(new LogRecord.EntryWritten(replica.partition, entry));
        log.append(entry, sequence);
        if (!traces.isEmpty()) {
            traces.received(entry.index());
        }
    }

    /**
     * The last index at which the logs may agree: the end of this log if it is too short, otherwise the last committed
     * entry before the mismatch, where they certainly do.
     */
    private long hint(LogPosition previous) {
        long last = replica.log().last().index();
        return previous.index() > last ? last : Math.min(replica.commitIndex(), previous.index() - 1);
    }

    long acknowledged() {
        ReplicaLog log = replica.log();
        return context.rules.acknowledged(
                confirmed, log.durableIndex(), log.last().index());
    }

    /** Applies what the leader's commit index allows. */
    public void advance() {
        replica.committed(Math.min(leaderCommit, acknowledged()));
        if (!traces.isEmpty()) {
            traces.advanced(acknowledged(), replica.table().applied().index());
        }
    }

    public void acknowledge() {
        if (leader != null && acknowledged() > 0 && replica.termIsDurable()) {
            reply(new Replication.Appended(
                    replica.partition,
                    replica.term(),
                    context.self,
                    acknowledged(),
                    replica.table().applied().index()));
        }
    }

    public void grant(Replication.LeaseRequest request) {
        follow(request.leader());
        if (!replica.termIsDurable()) {
            return;
        }
        fencing.promise(request.term());
        reply(new Replication.LeaseGranted(replica.partition, request.term(), context.self, request.sentNanos()));
    }

    void reply(Replication.Reply reply) {
        if (leader != null) {
            context.emit(new Effect.SendReply(leader.worker(), reply));
        }
    }
}
