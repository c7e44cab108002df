package io.quorate.core.replica.follow;

import io.quorate.core.cluster.Now;
import io.quorate.core.message.Replication;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;

/**
 * Repairs a replica if part of its stored state does not read back, by replacing that state with its leader's.
 *
 * <p>The replica's log is whole, so what it has acknowledged and its answers to fences stay true. It serves nobody,
 * unless it leads: then it serves what does read back until the controller has found another leader.
 */
public final class CorruptionRepair {
    /** How long to wait before asking again. A leader that is asked while it is sending starts over. */
    private static final long RETRY_NANOS = 5_000 * Now.NANOS_PER_MILLI;

    private final Replica replica;
    private final WorkerContext context;
    private final Follower follower;
    private final SnapshotReceiver receiver;
    private long notBeforeNanos;

    public CorruptionRepair(Replica replica, WorkerContext context, Follower follower, SnapshotReceiver receiver) {
        this.replica = replica;
        this.context = context;
        this.follower = follower;
        this.receiver = receiver;
    }

    public void found() {
        if (!replica.isDamaged()) {
            replica.damaged();
            notBeforeNanos = context.nanos();
            context.changed.set(replica.partition);
            context.emit(new Effect.ReportNow());
            poll();
        }
    }

    /** Asks the leader for its state, unless that is already on its way. */
    public void poll() {
        if (!replica.isDamaged()) {
            return;
        }
        boolean due = context.nanos() >= notBeforeNanos
                && !receiver.isReceiving()
                && follower.leader().isPresent();
        if (due) {
            notBeforeNanos = context.nanos() + RETRY_NANOS;
            follower.leader()
                    .ifPresent(leader -> context.emit(new Effect.SendRequest(
                            leader.worker(),
                            new Replication.RepairRequest(
                                    replica.partition,
                                    replica.term(),
                                    leader,
                                    replica.table().applied().index()))));
        }
        context.wakeBy(Math.max(notBeforeNanos, context.nanos() + RETRY_NANOS / 10));
    }
}
