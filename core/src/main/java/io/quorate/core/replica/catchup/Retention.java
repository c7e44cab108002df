package io.quorate.core.replica.catchup;

import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.ReplicaLog;
import io.quorate.core.replica.state.WorkerContext;

/**
 * Decides which entries a leader keeps in memory for replicas that are sent a snapshot, or that lag and would otherwise
 * need one.
 *
 * <p>Everything after the snapshot's position, or after the replica's last acknowledgement, is kept until the replica
 * has caught up. All such replicas of one worker share a budget. If the budget is not enough, a snapshot on its way is
 * useless and is given up, and the next one gets twice as much, if that is available.
 */
public final class Retention {
    /** Keeps the entries after an index, up to that many bytes. */
    public record Pin(long after, long bytes) {}

    private final Replica replica;
    private final WorkerContext context;
    private final LeaderTerm term;

    Retention(Replica replica, WorkerContext context, LeaderTerm term) {
        this.replica = replica;
        this.context = context;
        this.term = term;
    }

    /** Keeps the entries that are not applied yet for that replica; returns false if too much is kept for others. */
    boolean pin(Progress progress) {
        return pin(progress, replica.table().applied().index());
    }

    private boolean pin(Progress progress, long after) {
        long granted = context.startTransfer(progress.wantedBytes);
        if (granted > 0) {
            progress.pin = new Pin(after, granted);
        }
        return granted > 0;
    }

    /** Whether the replica is about to lose entries that it lacks, although it answers. */
    private boolean lags(Progress progress) {
        long match = progress.match;
        ReplicaLog log = replica.log();
        return progress.pin == null
                && match >= log.base().index()
                && match < replica.table().applied().index()
                && log.bytesAfter(match) > context.settings.retainedBytes()
                && isResponsive(progress);
    }

    private boolean isResponsive(Progress progress) {
        return !progress.diskReplaced && progress.silentNanos(context.nanos()) <= Replicator.MAX_LAG_SILENCE_NANOS;
    }

    void unpin(Progress progress) {
        if (progress.pin != null) {
            context.endTransfer(progress.pin.bytes());
            progress.pin = null;
        }
    }

    /**
     * Notes that the replica has everything up to its match. Nothing more is kept for it if that is near the log's end.
     */
    void caughtUp(Progress progress) {
        boolean near = replica.log().bytesAfter(progress.match) <= context.settings.retainedBytes();
        if (progress.pin != null && progress.snapshot == null && near) {
            unpin(progress);
            progress.wantedBytes = 0;
        }
    }

    /** Forgets applied entries, except those that are kept; returns false if the log is too short to forget any. */
    boolean trim() {
        if (replica.log().bytes() <= context.retainedBytes()) {
            return false;
        }
        trimToLimit();
        trimTo(context.retainedBytes());
        return true;
    }

    /** Forgets what is more than any partition keeps, although a replica may lack it. */
    private void trimToLimit() {
        ReplicaLog log = replica.log();
        long retained = context.settings.retainedBytes();
        long last = replica.table().applied().index();
        if (log.bytes() <= retained) {
            return;
        }
        for (Progress progress : term.peers()) {
            if (lags(progress)) {
                pin(progress, progress.match);
            }
            if (progress.pin != null && log.bytes() <= retained + progress.pin.bytes()) {
                last = Math.min(last, neededAfter(progress, progress.pin));
            }
        }
        log.trim(last, retained);
    }

    /** Whether entries that were kept for the replica are gone; if so, more will be kept the next time. */
    boolean pinOverflowed(Progress progress) {
        Pin pin = progress.pin;
        if (pin == null || neededAfter(progress, pin) >= replica.log().base().index()) {
            return false;
        }
        progress.wantedBytes = 2 * pin.bytes();
        return true;
    }

    /**
     * Forgets what every answering replica has, except for {@code retainedBytes}, because memory has room for no more.
     */
    void trimTo(long retainedBytes) {
        long last = replica.table().applied().index();
        for (Progress progress : term.peers()) {
            boolean follows = progress.match >= replica.log().base().index() && isResponsive(progress);
            if (progress.pin != null) {
                last = Math.min(last, neededAfter(progress, progress.pin));
            } else if (follows) {
                last = Math.min(last, progress.match);
            }
        }
        replica.log().trim(last, retainedBytes);
    }

    private static long neededAfter(Progress progress, Pin pin) {
        return Math.max(pin.after(), progress.match);
    }
}
