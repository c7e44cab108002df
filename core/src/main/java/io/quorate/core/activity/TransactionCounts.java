package io.quorate.core.activity;

/** Counts what happens to the transactions across partitions that a worker coordinates. Confined to the event loop. */
public final class TransactionCounts {
    /**
     * @param open the intents and decisions in the partitions that the worker leads
     * @param waiting the requests that wait for a locked key
     * @param oldestMillis the age of the oldest intent, since this leader has known it
     * @param completed the transactions that were evaluated, whether or not their conditions held
     * @param aborted the transactions that exceeded a limit or could not get their locks
     * @param conflicts how often a request had to wait for a lock, or a transaction had to start again
     */
    public record Totals(
            long open, long lockedKeys, long waiting, long oldestMillis, long completed, long aborted, long conflicts) {
        public static final Totals NONE = new Totals(0, 0, 0, 0, 0, 0, 0);

        public Totals plus(Totals other) {
            return new Totals(
                    open + other.open,
                    lockedKeys + other.lockedKeys,
                    waiting + other.waiting,
                    Math.max(oldestMillis, other.oldestMillis),
                    completed + other.completed,
                    aborted + other.aborted,
                    conflicts + other.conflicts);
        }
    }

    private long completed;
    private long aborted;
    private long conflicts;

    public void countCompleted() {
        completed++;
    }

    public void countAborted() {
        aborted++;
    }

    public void countConflict() {
        conflicts++;
    }

    public Totals totals() {
        return new Totals(0, 0, 0, 0, completed, aborted, conflicts);
    }
}
