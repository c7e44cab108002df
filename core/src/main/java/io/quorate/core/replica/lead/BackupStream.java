package io.quorate.core.replica.lead;

import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.lead.redis.StagedWrites;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.ReplicaLog;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Streams a leader's committed entries to the backup and reports its commit position. */
public final class BackupStream {
    private static final long CONFIRM_NANOS = 2_000 * Now.NANOS_PER_MILLI;

    private final Replica replica;
    private final WorkerContext context;
    private final Lease lease;
    private final StagedWrites staged;
    private long lastEmitted;

    /** The latest round for which the position is fixed. */
    private RoundId round = RoundId.NONE;

    /** The applied position when the worker heard of that round; null if this leader cannot answer it. */
    private @Nullable LogPosition cut;

    BackupStream(Replica replica, WorkerContext context, Lease lease, StagedWrites staged) {
        this.staged = staged;
        this.replica = replica;
        this.context = context;
        this.lease = lease;
    }

    /**
     * Emits newly applied entries while a backup runs. A new leader starts with the entries of its predecessor that the
     * target may be missing, as far back as memory has them.
     */
    void emitApplied() {
        Map<Integer, LogPosition> backedUp = context.backedUp();
        if (backedUp == null) {
            return;
        }
        ReplicaLog log = replica.log;
        if (lastEmitted <= log.base().index()) {
            LogPosition covered = backedUp.getOrDefault(replica.partition, LogPosition.START);
            lastEmitted = log.matches(covered) ? covered.index() : log.base().index();
        }
        while (lastEmitted < replica.table.applied().index()) {
            lastEmitted++;
            context.emit(new Effect.BackUp(replica.partition, log.entryAt(lastEmitted)));
        }
    }

    /**
     * Fixes this partition's position for the worker's latest round. It is called before entries are applied, so no entry
     * that a message of that round has caused is in the restore point.
     */
    void fixPosition(boolean isEstablished) {
        if (context.round().isAfter(round)) {
            round = context.round();
            // A restore resolves a large write that is partly applied (ADR 24).
            boolean isRestorable = context.rules.enforces(Rule.RESTORE_POINT_AWAITS_NO_WRITE) || staged.isIdle();
            cut = isEstablished && isRestorable ? replica.table.applied() : null;
        }
    }

    /** Reports the position once the lease confirms it; a deposed leader would omit acknowledged writes. */
    public void reportCommitPosition(BackupMessage.Round asked) {
        emitApplied();
        fixPosition(true);
        LogPosition position = asked.id().equals(round) ? cut : null;
        if (position == null) {
            return;
        }
        Effect end = new Effect.ReportCommitPosition(asked, replica.partition, position);
        lease.confirm(Origin.NONE, context.nanos(), context.nanos() + CONFIRM_NANOS, () -> context.emit(end), _ -> {});
    }
}
