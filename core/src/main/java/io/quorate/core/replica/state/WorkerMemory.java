package io.quorate.core.replica.state;

import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.core.replica.table.TableMemory;

/** The memory that a worker's replicas share for their tables, pub/sub messages and entries. */
public final class WorkerMemory {
    /** The maximum number of peers for which entries are pinned at once. */
    private static final int MAX_TRANSFERS = 4;

    /** Each replica retains at least the configured bytes divided by this, memory permitting. */
    private static final int MIN_RETAINED_DIVISOR = 4;

    /** The retained pub/sub messages of all replicas may use the memory for transfers divided by this. */
    private static final int MESSAGES_DIVISOR = 2;

    public final TableMemory tables = new TableMemory();
    final MessageRing.Pool messages;

    /** The leaders that remember the names of changed keys, and the memory of those names. */
    public int changeTrackers;

    public long changedKeyBytes;

    /** The snapshots that were aborted because their pins overflowed. */
    public long abortedSnapshots;

    private final WorkerSettings settings;
    private long transferBytes;
    private long borrowedBytes;
    private long retainedBytes;

    public WorkerMemory(WorkerSettings settings) {
        this.settings = settings;
        this.messages = new MessageRing.Pool(settings.transferBytes() / MESSAGES_DIVISOR);
        this.retainedBytes = settings.retainedBytes();
    }

    /** Returns the bytes of fully replicated entries that each replica retains for watches and for the next leader. */
    public long retainedBytes() {
        return retainedBytes;
    }

    /** Divides half of the memory for entries among this many replicas. */
    public void replicas(int count) {
        long share = settings.transferBytes() / 2 / Math.max(1, count);
        retainedBytes = Math.clamp(share, settings.retainedBytes() / MIN_RETAINED_DIVISOR, settings.retainedBytes());
    }

    /**
     * Reserves memory for a pin. Returns the bytes granted, which are at least an equal share of the budget, or 0 if no
     * share is left.
     */
    public long startTransfer(long requestedBytes) {
        long share = settings.transferBytes() / MAX_TRANSFERS;
        long left = settings.transferBytes() - transferBytes;
        long granted = left < share ? 0 : Math.min(left, Math.max(share, requestedBytes));
        transferBytes += granted;
        return granted;
    }

    /** Reserves spare memory for a pin that is full, if there is that much. */
    public boolean borrow(long bytes) {
        boolean fits = borrowedBytes + bytes <= settings.spareBytes();
        borrowedBytes += fits ? bytes : 0;
        return fits;
    }

    public void endTransfer(long grantedBytes, long borrowed) {
        borrowedBytes -= borrowed;
        transferBytes -= grantedBytes;
    }
}
