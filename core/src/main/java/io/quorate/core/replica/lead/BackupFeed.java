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

/** What a leader does for a backup: it passes every committed entry on, and tells where its log ends. */
public final class BackupFeed {
    private static final long CONFIRM_NANOS = 2_000 * Now.NANOS_PER_MILLI;

    private final Replica replica;
    private final WorkerContext context;
    private final Lease lease;
    private long lastEmitted;

    BackupFeed(Replica replica, WorkerContext context, Lease lease) {
        this.replica = replica;
        this.context = context;
        this.lease = lease;
    }

    /**
     * Passes on what is applied, if a backup runs. A new leader begins with what the target may lack of its
     * predecessor's entries, as far back as memory has them.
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

    /** Tells the last committed entry under the rule of a read: a deposed leader would leave acknowledged writes out. */
    public void reportEnd(BackupMessage.Round round) {
        emitApplied();
        Effect end =
                new Effect.ReportEnd(round, replica.partition, replica.table().applied());
        lease.confirm(new Lease.Claim(
                Origin.NONE, context.nanos(), context.nanos() + CONFIRM_NANOS, () -> context.emit(end), _ -> {}));
    }
}
