package io.quorate.core.replica.follow;

import io.quorate.core.cluster.Now;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.state.Replica;

/**
 * Repairs a replica with unreadable stored state by fetching a snapshot from its leader.
 *
 * <p>The replica's log is intact, so its acknowledgements and fence replies remain valid. A corrupted follower serves no
 * reads. A corrupted leader serves the readable keys until the controller has elected another leader.
 */
public final class CorruptionRepair {
    /** The delay between repair requests. Each request restarts a transfer in progress. */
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
        if (!replica.isCorrupted()) {
            replica.corrupted();
            notBeforeNanos = context.nanos();
            context.reports.changed(replica.partition);
            context.emit(new Effect.ReportNow());
            poll();
        }
    }

    /** Requests a snapshot, unless one is being received. */
    public void poll() {
        if (!replica.isCorrupted()) {
            return;
        }
        boolean due = context.nanos() >= notBeforeNanos
                && !receiver.isReceiving()
                && follower.leader().isPresent();
        if (due) {
            notBeforeNanos = context.nanos() + RETRY_NANOS;
            follower.requestRepair(replica.table.applied().index());
        }
        context.wakeBy(Math.max(notBeforeNanos, context.nanos() + RETRY_NANOS / 10));
    }
}
