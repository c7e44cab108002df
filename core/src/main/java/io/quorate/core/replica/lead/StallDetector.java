package io.quorate.core.replica.lead;

import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;

/** Knows whether a leader's quorum answers in time. */
final class StallDetector {
    private final Replica replica;
    private final WorkerContext context;
    private final Lease lease;
    private long waitingSinceNanos;
    /**
     * The end of the log after the last turn. Entries of the present turn do not count as waiting yet, however many
     * there are.
     */
    private long lastFlushedIndex;

    StallDetector(Replica replica, WorkerContext context, Lease lease) {
        this.replica = replica;
        this.context = context;
        this.lease = lease;
        this.waitingSinceNanos = context.nanos();
        this.lastFlushedIndex = replica.log().last().index();
        context.waiting.set(replica.partition);
    }

    private boolean writesWait() {
        return replica.commitIndex() < lastFlushedIndex;
    }

    /** Notes that the entries of this turn are in the log. */
    void batchFlushed() {
        boolean wasIdle = !writesWait();
        lastFlushedIndex = replica.log().last().index();
        if (wasIdle && writesWait()) {
            waitingSinceNanos = context.nanos();
            context.wakeBy(waitingSinceNanos + context.settings.stallNanos());
            context.waiting.set(replica.partition);
        }
    }

    /** Notes that the quorum has answered, because more is committed. */
    void commitAdvanced() {
        waitingSinceNanos = context.nanos();
    }

    void tick() {
        if (replica.commitIndex() < replica.log().last().index() && !isStalled()) {
            context.wakeBy(waitingSinceNanos + context.settings.stallNanos());
        }
    }

    /** Whether something waits for the quorum to answer. */
    boolean awaitsQuorum() {
        return writesWait() || lease.waitingSinceNanos() != Long.MAX_VALUE;
    }

    /** Whether the quorum has not answered for longer than it should. */
    boolean isStalled() {
        long now = context.nanos();
        long readsSince = lease.waitingSinceNanos();
        return (writesWait() && now - waitingSinceNanos >= context.settings.stallNanos())
                || (readsSince != Long.MAX_VALUE && now - readsSince >= context.settings.stallNanos());
    }
}
