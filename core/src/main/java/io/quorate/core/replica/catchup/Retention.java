package io.quorate.core.replica.catchup;

import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.ReplicaLog;
import io.quorate.core.replica.state.WorkerMemory;

/**
 * Decides which entries a leader retains in memory for peers that are receiving a snapshot, or that lag and would
 * otherwise need one.
 *
 * <p>Everything after the snapshot's position, or after the peer's match index, is pinned until the peer has caught up.
 * All pins of a worker share one budget. A full pin borrows spare memory, up to the size of the replica (ADR 59). If it
 * still overflows, its snapshot is useless and is aborted, and the next attempt requests twice as much.
 *
 * <p>A large replica also retains what a silent member lacks, while that is much less than a snapshot, so that a restart
 * needs none (ADR 77). Those entries are not pinned, and memory pressure discards them.
 */
public final class Retention {
    /** Retains the entries after an index, up to the sum of the two sizes. */
    public record Pin(long after, long bytes, long borrowedBytes) {}

    /** Entries for silent members may take this fraction of the replica's size in the store. */
    private static final int STORED_DIVISOR = 4;

    private final Replica replica;
    private final WorkerContext context;
    private final WorkerMemory memory;
    private final LeaderTerm term;
    private long storedBytes;

    /** The largest snapshot of this term. Compression and blob files can make it far larger than the store's estimate. */
    private long snapshotBytes;

    Retention(Replica replica, WorkerContext context, WorkerMemory memory, LeaderTerm term) {
        this.replica = replica;
        this.context = context;
        this.memory = memory;
        this.term = term;
    }

    /** Pins the entries after an index for the peer; returns false if the budget is exhausted. */
    boolean pin(Progress progress, long after) {
        long granted = memory.startTransfer(progress.nextPinBytes);
        if (granted > 0) {
            progress.pin = new Pin(after, granted, 0);
        }
        return granted > 0;
    }

    /** Whether trimming would discard entries that a responsive peer still needs. */
    private boolean lags(Progress progress) {
        long match = progress.match;
        ReplicaLog log = replica.log;
        return progress.pin == null
                && match >= log.base().index()
                && match < replica.table.applied().index()
                && log.bytesAfter(match) > context.settings.retainedBytes()
                && isResponsive(progress);
    }

    private boolean isResponsive(Progress progress) {
        return !progress.diskReplaced
                && progress.nanosSinceReply(context.nanos()) <= Replicator.LAGGING_PEER_TIMEOUT_NANOS;
    }

    void unpin(Progress progress) {
        if (progress.pin != null) {
            memory.endTransfer(progress.pin.bytes(), progress.pin.borrowedBytes());
            progress.pin = null;
        }
    }

    /** Releases the peer's pin if its match index is near the end of the log. */
    void caughtUp(Progress progress) {
        boolean near = replica.log.bytesAfter(progress.match) <= context.settings.retainedBytes();
        if (progress.pin != null && progress.snapshot == null && near) {
            unpin(progress);
            progress.nextPinBytes = 0;
        }
    }

    /**
     * Discards applied entries that are not needed; returns false if no pinned entry can have been among them.
     *
     * @param storedBytes the replica's size in the store
     */
    boolean trim(long storedBytes) {
        this.storedBytes = storedBytes;
        long bytes = replica.log.bytes();
        if (bytes <= memory.retainedBytes()) {
            return false;
        }
        if (bytes <= Math.min(storedBytes / STORED_DIVISOR, context.settings.transferBytes() / 4 * 3)) {
            replica.log.trim(Math.min(unneededIndex(), allMembersIndex()), memory.retainedBytes());
            return false;
        }
        trimTo(memory.retainedBytes());
        return true;
    }

    /** Returns the index that every member has, except for those that need a snapshot anyway. */
    private long allMembersIndex() {
        long base = replica.log.base().index();
        long index = Long.MAX_VALUE;
        for (Progress progress : term.peers()) {
            if (!progress.learner && !progress.diskReplaced && progress.acknowledged() >= base) {
                index = Math.min(index, progress.match);
            }
        }
        return index;
    }

    /** Trims to the per-partition limit, except for pinned entries, even if a peer still needs more. */
    private void trimToLimit() {
        ReplicaLog log = replica.log;
        long retained = context.settings.retainedBytes();
        long last = replica.table.applied().index();
        if (log.bytes() <= retained) {
            return;
        }
        for (Progress progress : term.peers()) {
            if (lags(progress)) {
                pin(progress, progress.match);
            }
            Pin pin = progress.pin;
            if (pin != null && holds(progress, pin)) {
                last = Math.min(last, neededAfter(progress, pin));
            }
        }
        log.trim(last, retained);
    }

    /** Whether the pin has room for what its peer needs, after borrowing if necessary. */
    private boolean holds(Progress progress, Pin pin) {
        long excess =
                replica.log.bytesAfter(neededAfter(progress, pin)) - context.settings.retainedBytes() - pin.bytes();
        if (progress.snapshot != null) {
            snapshotBytes = Math.max(snapshotBytes, progress.snapshot.totalBytes());
        }
        if (excess <= pin.borrowedBytes()) {
            return true;
        }
        if (excess > Math.max(storedBytes, snapshotBytes) || !memory.borrow(excess - pin.borrowedBytes())) {
            return false;
        }
        progress.pin = new Pin(pin.after(), pin.bytes(), excess);
        return true;
    }

    /** Whether pinned entries were trimmed; if so, doubles the size of the next pin. */
    boolean pinOverflowed(Progress progress) {
        Pin pin = progress.pin;
        if (pin == null || neededAfter(progress, pin) >= replica.log.base().index()) {
            return false;
        }
        memory.abortedSnapshots += progress.snapshot == null ? 0 : 1;
        progress.nextPinBytes = 2 * pin.bytes();
        return true;
    }

    /** Discards the entries that every responsive peer has, except for the last {@code retainedBytes}. */
    void trimTo(long retainedBytes) {
        trimToLimit();
        replica.log.trim(unneededIndex(), retainedBytes);
    }

    private long unneededIndex() {
        long last = replica.table.applied().index();
        for (Progress progress : term.peers()) {
            boolean follows = progress.match >= replica.log.base().index() && isResponsive(progress);
            if (progress.pin != null) {
                last = Math.min(last, neededAfter(progress, progress.pin));
            } else if (follows) {
                last = Math.min(last, progress.match);
            }
        }
        return last;
    }

    private static long neededAfter(Progress progress, Pin pin) {
        return Math.max(pin.after(), progress.match);
    }
}
