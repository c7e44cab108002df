package io.quorate.core.replica.catchup;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Now;
import io.quorate.core.log.Entry;
import io.quorate.core.message.Replication;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.follow.SnapshotReceiver;
import io.quorate.core.replica.rules.Invariants;
import io.quorate.core.replica.rules.Rules;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.ReplicaLog;
import io.quorate.core.replica.state.WorkerMemory;
import java.util.List;

/**
 * Replicates a leader's log to its followers and learners: Raft's AppendEntries and InstallSnapshot.
 *
 * <p>Appends are pipelined within a window of entries and bytes. After a timeout, an empty append finds out whether they
 * were lost, because duplicates would congest a link that is merely slow. There are no heartbeats: once every peer has
 * applied the commit index, an idle partition sends nothing. A peer that needs trimmed entries gets a snapshot, and
 * {@link Retention} pins the entries that follow it.
 *
 * <p>While the fastest members form a write quorum and reply promptly, the others receive the entries of a busy partition
 * in batches (ADR 75).
 */
public final class Replicator implements LeaderComponent {
    /** The maximum number of unacknowledged entries per peer. */
    public static final int MAX_IN_FLIGHT = 4_096;

    /** A snapshot transfer is aborted after this long without a reply. */
    private static final long SNAPSHOT_TIMEOUT_NANOS = 30_000 * Now.NANOS_PER_MILLI;

    /** The entries pinned for a lagging peer are released after this long without a reply. */
    public static final long LAGGING_PEER_TIMEOUT_NANOS = 5_000 * Now.NANOS_PER_MILLI;

    /** A member outside the quorum receives entries at least this often. */
    static final long MAX_DEFERRAL_NANOS = 10 * Now.NANOS_PER_MILLI;

    /** The deferred entries take at most this part of the retained ones and of the window. */
    private static final int DEFERRED_BYTES_DIVISOR = 4;

    private final Replica replica;
    private final WorkerContext context;
    private final LeaderTerm term;
    private final WriteTracer tracer;
    private final Retention retention;
    private long commitUpdateAtNanos = Long.MAX_VALUE;

    /** No entry up to this index is deferred. */
    private long urgentIndex;

    public Replicator(
            Replica replica, WorkerContext context, WorkerMemory memory, LeaderTerm term, WriteTracer tracer) {
        this.replica = replica;
        this.context = context;
        this.term = term;
        this.tracer = tracer;
        this.retention = new Retention(replica, context, memory, term);
    }

    /** Discards applied entries that no peer needs; see {@link Retention#trim}. */
    public void trimLog(long storedBytes) {
        if (retention.trim(storedBytes)) {
            abortOverflowed();
        }
    }

    /** Like {@link #trimLog}, under memory pressure. */
    public void trimLogTo(long retainedBytes) {
        retention.trimTo(retainedBytes);
        abortOverflowed();
    }

    private void abortOverflowed() {
        for (Progress progress : term.peers()) {
            if (retention.pinOverflowed(progress)) {
                abortTransfer(progress);
            }
        }
    }

    /**
     * Sends new entries to every peer whose window is open.
     *
     * @param isUrgent whether a client waits for more than the write quorum
     */
    public void replicate(boolean isUrgent) {
        if (isUrgent) {
            urgentIndex = replica.log.last().index();
        }
        term.peers().forEach(this::sendNew);
    }

    private void sendNew(Progress progress) {
        long last = replica.log.last().index();
        if (progress.diskReplaced) {
            return;
        }
        if (progress.next <= last && isDeferred(progress)) {
            context.touchBy(replica.partition, progress.deferredUntilNanos);
            return;
        }
        while (progress.mode == Progress.Mode.REPLICATE && progress.next <= last && windowIsOpen(progress)) {
            // All partitions have the same deadlines, so that they share a timer, a message and a sync.
            progress.deferredUntilNanos = (Math.floorDiv(context.nanos(), MAX_DEFERRAL_NANOS) + 1) * MAX_DEFERRAL_NANOS;
            if (!sendOne(progress)) {
                return;
            }
        }
        if (progress.match < last && progress.mode != Progress.Mode.SNAPSHOT) {
            context.wakeBy(progress.resendAtNanos(context.settings));
        }
    }

    private boolean isDeferred(Progress progress) {
        return progress.mode == Progress.Mode.REPLICATE
                && context.nanos() < progress.deferredUntilNanos
                && progress.next > urgentIndex
                && term.commitsWithout(progress, context.nanos())
                && replica.log.bytesAfter(progress.next - 1)
                        < Math.min(context.settings.retainedBytes(), context.settings.inFlightBytes())
                                / DEFERRED_BYTES_DIVISOR;
    }

    private boolean windowIsOpen(Progress progress) {
        long acknowledged = progress.acknowledged();
        ReplicaLog log = replica.log;
        return progress.next - 1 - acknowledged < MAX_IN_FLIGHT
                && log.bytesAfter(acknowledged) - log.bytesAfter(progress.next - 1)
                        < progress.windowBytes(context.settings);
    }

    /** Sends one append from the next index; returns false if a snapshot is needed instead. */
    private boolean sendOne(Progress progress) {
        ReplicaLog log = replica.log;
        if (progress.next <= log.base().index()) {
            sendSnapshot(progress, false);
            return false;
        }
        List<Entry> entries = log.from(progress.next, context.settings.appendBytes());
        send(progress, entries);
        if (progress.mode == Progress.Mode.REPLICATE) {
            progress.next += entries.size();
        }
        return true;
    }

    private void send(Progress progress, List<Entry> entries) {
        LogPosition previous = new LogPosition(replica.log.termAt(progress.next - 1), progress.next - 1);
        Invariants.check(previous.term() >= 0, "the entry before an append is not in the log");
        progress.sent(context.nanos());
        progress.sentCommit = replica.commitIndex();
        if (tracer.isActive()) {
            tracer.sending(progress, progress.next, entries.size());
        }
        context.emit(new Effect.SendRequest(
                progress.member.worker(),
                new Replication.Append(
                        replica.partition,
                        term.number,
                        context.self,
                        previous,
                        replica.commitIndex(),
                        entries,
                        replica.clock.next())));
    }

    public void appended(Progress progress, Replication.Appended reply) {
        progress.replied(context.nanos());
        progress.applied = Math.max(progress.applied, reply.appliedIndex());
        reportProgress(progress, reply.index());
        progress.matched(reply.index(), context.nanos());
        SnapshotSender snapshot = progress.snapshot;
        if (snapshot != null && snapshot.isEndedBy(reply.index())) {
            close(progress);
            context.emit(new Effect.ReportNow());
            progress.probeFrom(progress.match + 1);
        }
        retention.caughtUp(progress);
        if (progress.mode == Progress.Mode.PROBE) {
            progress.mode = Progress.Mode.REPLICATE;
            context.reports.changed(replica.partition);
        }
        if (progress.learner) {
            context.reports.changed(replica.partition);
        }
        sendNew(progress);
    }

    /** Schedules a report to the controller when a peer first acknowledges or has fully caught up. */
    private void reportProgress(Progress progress, long index) {
        boolean first = progress.match < 0;
        boolean complete = index > progress.match && index >= replica.log.last().index();
        if (first) {
            context.reports.changed(replica.partition);
        } else if (complete) {
            context.reports.progressed(replica.partition);
        }
    }

    /**
     * Rewinds to the index at which the logs may match. A hint below the match index means a delayed reply or a peer
     * that has lost entries. In both cases its acknowledgements stop counting until it repeats them.
     */
    public void mismatch(Progress progress, long hint) {
        progress.replied(context.nanos());
        if (progress.mode == Progress.Mode.SNAPSHOT || hint + 1 >= progress.next) {
            return;
        }
        progress.probeFrom(hint + 1);
        progress.written = Math.min(progress.written, hint);
        if (hint < progress.match) {
            progress.match = -1;
            progress.applied = Math.min(progress.applied, hint);
        }
        sendOne(progress);
        context.wakeBy(progress.resendAtNanos(context.settings));
    }

    /** Replaces a peer's state with a snapshot, restarting a repair in progress. */
    public void repair(Progress progress) {
        if (progress.snapshot != null && progress.snapshot.forced) {
            release(progress);
        }
        if (progress.snapshot == null) {
            sendSnapshot(progress, true);
        }
    }

    /** Starts a snapshot transfer, or schedules a retry if the worker's transfer budget is exhausted. */
    void sendSnapshot(Progress progress, boolean forced) {
        release(progress);
        if (retention.pin(progress, replica.table.applied().index())) {
            progress.mode = Progress.Mode.SNAPSHOT;
            progress.snapshot = new SnapshotSender(replica, context, progress, forced);
            progress.snapshot.open();
        } else {
            progress.mode = Progress.Mode.PROBE;
        }
        progress.sent(context.nanos());
        context.wakeBy(progress.resendAtNanos(context.settings));
    }

    public void chunkRead(long transfer, Bytes chunk, boolean last, long estimatedBytes) {
        for (Progress progress : term.peers()) {
            SnapshotSender sender = progress.snapshot;
            if (sender != null && sender.transfer == transfer) {
                sender.chunkRead(chunk, last, estimatedBytes);
                context.reports.changed(replica.partition);
            }
        }
    }

    public void chunkAcknowledged(Progress progress, Replication.SnapshotAck reply) {
        SnapshotSender sender = progress.snapshot;
        if (sender == null || sender.transfer != reply.transfer()) {
            return;
        }
        progress.replied(context.nanos());
        progress.sent(context.nanos());
        if (reply.sequence() == SnapshotReceiver.RESTART) {
            release(progress);
            progress.probeFrom(progress.next);
            context.wakeBy(context.nanos());
        } else {
            sender.acknowledged(reply.sequence(), term.members);
        }
    }

    /** Closes the peer's transfer and releases its pinned entries. */
    public void release(Progress progress) {
        close(progress);
        retention.unpin(progress);
    }

    @Override
    public void stepDown() {
        term.peers().forEach(this::release);
    }

    private static void close(Progress progress) {
        if (progress.snapshot != null) {
            progress.snapshot.close();
            progress.snapshot = null;
        }
    }

    /** Schedules an empty append that carries the commit index, in case no further entry does. */
    public void commitAdvanced() {
        if (!term.peers().isEmpty()) {
            commitUpdateAtNanos = context.nanos() + context.settings.commitUpdateDelayNanos();
            context.wakeBy(commitUpdateAtNanos);
        }
    }

    /** Probes for unacknowledged messages, which may have been lost with the previous connection. */
    public void linkUp(String worker) {
        for (Progress progress : term.peers()) {
            if (progress.member.worker().equals(worker)) {
                progress.replied(context.nanos());
                progress.leaseSentNanos = Rules.NEVER;
                progress.diskReplaced = false;
                probe(progress);
            }
        }
    }

    @Override
    public void tick() {
        long now = context.nanos();
        boolean commitUpdateDue = commitUpdateAtNanos <= now;
        if (commitUpdateDue) {
            commitUpdateAtNanos = Long.MAX_VALUE;
        } else {
            context.wakeBy(commitUpdateAtNanos);
        }
        long last = replica.log.last().index();
        for (Progress progress : term.peers()) {
            if (progress.diskReplaced) {
                continue;
            }
            abortIfUnresponsive(progress);
            if (progress.snapshot != null) {
                progress.snapshot.tick();
            }
            if (progress.mode == Progress.Mode.REPLICATE && progress.next <= last) {
                sendNew(progress);
            }
            boolean awaitsAck = progress.match < last
                    || progress.mode != Progress.Mode.REPLICATE
                    || progress.applied < replica.commitIndex();
            if (awaitsAck && progress.resendAtNanos(context.settings) <= now) {
                progress.timedOut();
                probe(progress);
            } else if (commitUpdateDue
                    && progress.mode == Progress.Mode.REPLICATE
                    && progress.sentCommit < replica.commitIndex()) {
                sendEmpty(progress);
            }
            if (awaitsAck) {
                context.wakeBy(progress.resendAtNanos(context.settings));
            }
        }
    }

    /** Sends the commit index, or a snapshot if the peer needs trimmed entries. */
    private void sendEmpty(Progress progress) {
        if (progress.next <= replica.log.base().index()) {
            sendSnapshot(progress, false);
        } else {
            send(progress, List.of());
        }
    }

    private void abortIfUnresponsive(Progress progress) {
        long limit = progress.snapshot == null ? LAGGING_PEER_TIMEOUT_NANOS : SNAPSHOT_TIMEOUT_NANOS;
        if (progress.pin != null && progress.nanosSinceReply(context.nanos()) > limit) {
            abortTransfer(progress);
        }
    }

    /** Aborts the peer's transfer. A repair restarts at once; any other transfer restarts after the next probe. */
    void abortTransfer(Progress progress) {
        boolean repairs = progress.snapshot != null && progress.snapshot.forced;
        boolean sends = progress.snapshot != null;
        release(progress);
        if (repairs) {
            sendSnapshot(progress, true);
        } else if (sends) {
            progress.probeFrom(progress.next);
        }
        context.wakeBy(progress.resendAtNanos(context.settings));
    }

    /** The peer replies to the empty append with a mismatch if it lacks anything that was sent before. */
    private void probe(Progress progress) {
        if (progress.snapshot != null) {
            progress.sent(context.nanos());
            progress.snapshot.resend();
            return;
        }
        progress.probeFrom(progress.next);
        if (progress.next > 1) {
            sendEmpty(progress);
        } else {
            // A peer does not acknowledge an empty log.
            sendOne(progress);
        }
    }
}
