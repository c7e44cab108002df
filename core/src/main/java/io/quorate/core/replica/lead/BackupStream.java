package io.quorate.core.replica.lead;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.Origin;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.ReplicaLog;
import io.quorate.core.replica.state.WorkerContext;
import java.util.Map;

/** Streams a leader's committed entries to the backup and reports its commit position. */
public final class BackupStream {
    private static final long CONFIRM_NANOS = 2_000 * Now.NANOS_PER_MILLI;

    private final Replica replica;
    private final WorkerContext context;
    private final Lease lease;
    private long lastEmitted;

    BackupStream(Replica replica, WorkerContext context, Lease lease) {
        this.replica = replica;
        this.context = context;
        this.lease = lease;
    }

    /**
     * Emits newly applied entries while a backup runs. A new leader starts with the entries of its predecessor that the
     * target may be missing, as far back as memory has them.
     */
    void emitApplied() {
        Map<Integer, LogPosition> backedUp = context.backedUp;
        if (backedUp == null) {
            return;
        }
        ReplicaLog log = replica.log();
        if (lastEmitted <= log.base().index()) {
            LogPosition covered = backedUp.getOrDefault(replica.partition, LogPosition.START);
            lastEmitted = log.matches(covered) ? covered.index() : log.base().index();
        }
        while (lastEmitted < replica.table().applied().index()) {
            lastEmitted++;
            context.emit(new Effect.BackUp(replica.partition, log.entryAt(lastEmitted)));
        }
    }

    /** Reports the last committed entry once the lease confirms it; a deposed leader would omit acknowledged writes. */
    public void reportCommitPosition(BackupMessage.Round round) {
        emitApplied();
        Effect end = new Effect.ReportCommitPosition(
                round, replica.partition, replica.table().applied());
        lease.confirm(new Lease.PendingResponse(
                Origin.NONE, context.nanos(), context.nanos() + CONFIRM_NANOS, () -> context.emit(end), _ -> {}));
    }
}
