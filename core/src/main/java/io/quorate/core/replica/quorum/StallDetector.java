package io.quorate.core.replica.quorum;

import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.state.Replica;

/**
 * Detects a stalled leader: one whose writes or reads have waited too long for the quorum. Like etcd's CheckQuorum,
 * except that the leader does not step down: it rejects new writes and reports to the controller.
 */
public final class StallDetector implements LeaderComponent {
    private final Replica replica;
    private final WorkerContext context;
    private final Lease lease;
    private long waitingSinceNanos;
    /** The end of the log after the previous event loop iteration. Newer entries do not count as waiting yet. */
    private long lastFlushedIndex;

    StallDetector(Replica replica, WorkerContext context, Lease lease) {
        this.replica = replica;
        this.context = context;
        this.lease = lease;
        this.waitingSinceNanos = context.nanos();
        this.lastFlushedIndex = replica.log.last().index();
        context.reports.awaitsQuorum(replica.partition, true);
    }

    private boolean writesWait() {
        return replica.commitIndex() < lastFlushedIndex;
    }

    void batchFlushed() {
        boolean wasIdle = !writesWait();
        lastFlushedIndex = replica.log.last().index();
        if (wasIdle && writesWait()) {
            waitingSinceNanos = context.nanos();
            context.wakeBy(waitingSinceNanos + context.settings.stallNanos());
            context.reports.awaitsQuorum(replica.partition, true);
        }
    }

    void commitAdvanced() {
        waitingSinceNanos = context.nanos();
    }

    @Override
    public void tick() {
        if (replica.commitIndex() < replica.log.last().index() && !isStalled()) {
            context.wakeBy(waitingSinceNanos + context.settings.stallNanos());
        }
    }

    public boolean awaitsQuorum() {
        return writesWait() || lease.waitingSinceNanos() != Long.MAX_VALUE;
    }

    public boolean isStalled() {
        long now = context.nanos();
        long readsSince = lease.waitingSinceNanos();
        return (writesWait() && now - waitingSinceNanos >= context.settings.stallNanos())
                || (readsSince != Long.MAX_VALUE && now - readsSince >= context.settings.stallNanos());
    }
}
