package io.quorate.core.replica.follow;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LogRecord;
import io.quorate.core.message.Replication;
import io.quorate.core.message.Replication.Append;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.resource.Backpressure;
import io.quorate.core.replica.rules.Invariants;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.ReplicaLog;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The follower role, the receiving side of Raft's AppendEntries. TLA+ actions {@code Accept} and {@code Acknowledge}.
 *
 * <p>The end of the log may be the conflicting tail of an older term. The follower therefore acknowledges and applies
 * only entries that the current leader has confirmed and that are durable here. A new term starts with nothing
 * confirmed.
 */
public final class Follower {
    private final Replica replica;
    private final WorkerContext context;
    private final Backpressure backpressure;
    private final Fencing fencing;
    public final EntryTraces traces;
    private @Nullable Member leader;
    /** The log equals the current leader's up to this index. */
    private long confirmed;
    /** The highest commit index received in this term; may be above {@link #confirmed}. */
    private long leaderCommit;

    private boolean hasReportedBacklog;
    private boolean hasDroppedAppends;

    public Follower(Replica replica, WorkerContext context, Backpressure backpressure, Fencing fencing) {
        this.replica = replica;
        this.context = context;
        this.backpressure = backpressure;
        this.fencing = fencing;
        this.traces = new EntryTraces(replica.partition, context, this::reply);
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

    void follow(Member leaderOfTerm) {
        if (!leaderOfTerm.equals(leader)) {
            leader = leaderOfTerm;
            context.reports.changed(replica.partition);
        }
    }

    /**
     * Appends the missing entries. If the disk is behind or memory is exhausted, it applies backpressure by silently
     * dropping them, and reports the gap later. It still processes the commit index, because applying entries frees
     * memory.
     */
    public void append(Append append) {
        follow(append.leader());
        if (replica.isInstalling()) {
            return;
        }
        ReplicaLog log = replica.log;
        LogPosition previous = append.previous();
        boolean fits = previous.index() < log.base().index() || log.matches(previous);
        hasDroppedAppends =
                backpressure.dropsAppends() && !(fits && append.entries().isEmpty());
        if (hasDroppedAppends) {
            updateCommitIndex(fits ? previous.index() : confirmed, append.commitIndex());
            return;
        }
        if (!fits) {
            reply(new Replication.Mismatch(replica.partition, replica.term(), context.self, hint(previous)));
            return;
        }
        append.entries().forEach(this::appendEntry);
        updateCommitIndex(previous.index() + append.entries().size(), append.commitIndex());
        if (acknowledged() >= confirmed) {
            acknowledge();
        }
    }

    private void updateCommitIndex(long index, long commitIndex) {
        confirm(index);
        leaderCommit = Math.max(leaderCommit, commitIndex);
        advance();
    }

    void confirm(long index) {
        confirmed = Math.max(confirmed, index);
    }

    private void appendEntry(Entry entry) {
        ReplicaLog log = replica.log;
        if (entry.index() <= log.base().index()) {
            return;
        }
        if (entry.index() <= log.last().index()) {
            if (!context.rules.conflicts(log.termAt(entry.index()), entry.term())) {
                return;
            }
            Invariants.check(entry.index() > replica.commitIndex(), "a committed entry would be truncated");
            log.truncateFrom(entry.index());
        }
        long sequence = replica.persist(new LogRecord.EntryWritten(replica.partition, entry));
        log.append(entry, sequence);
        if (!traces.isEmpty()) {
            traces.received(entry.index());
        }
    }

    /**
     * Returns the last index at which the logs may match: the end of this log if it is too short, otherwise the last
     * committed entry before the mismatch.
     */
    private long hint(LogPosition previous) {
        long last = replica.log.last().index();
        return previous.index() > last ? last : Math.min(replica.commitIndex(), previous.index() - 1);
    }

    long acknowledged() {
        return context.rules.acknowledged(confirmed, replica.log.durableIndex());
    }

    /** Applies the entries that are committed, confirmed and durable. */
    public void advance() {
        replica.committed(Math.min(leaderCommit, acknowledged()));
        if (!traces.isEmpty()) {
            traces.advanced(acknowledged(), replica.table.applied().index());
        }
    }

    public void acknowledge() {
        if (leader != null && acknowledged() > 0 && replica.termIsDurable()) {
            reportBacklog();
            reply(new Replication.Appended(
                    replica.partition,
                    replica.term(),
                    context.self,
                    acknowledged(),
                    replica.table.applied().index()));
            if (hasDroppedAppends && !backpressure.dropsAppends()) {
                hasDroppedAppends = false;
                reply(new Replication.Mismatch(replica.partition, replica.term(), context.self, confirmed));
            }
        }
    }

    /** TLA+ action {@code AcknowledgeWritten}. */
    public void acknowledgeWritten() {
        long index = Math.min(confirmed, replica.writtenIndex());
        if (index > acknowledged() && replica.termIsDurable()) {
            reply(new Replication.Written(replica.partition, replica.term(), context.self, index));
        }
    }

    private void reportBacklog() {
        int percent = backpressure.backlogPercent();
        if (percent > 0 || hasReportedBacklog) {
            hasReportedBacklog = percent > 0;
            reply(new Replication.Backlog(replica.partition, replica.term(), context.self, percent));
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

    /** Asks the leader, if one is known, for a snapshot that replaces the state at this index. */
    void requestRepair(long index) {
        if (leader != null) {
            context.emit(new Effect.SendRequest(
                    leader.worker(), new Replication.RepairRequest(replica.partition, replica.term(), leader, index)));
        }
    }

    void reply(Replication.Reply reply) {
        if (leader != null) {
            context.emit(new Effect.SendReply(leader.worker(), reply));
        }
    }
}
