package io.quorate.core.worker;

import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
import java.util.Comparator;
import java.util.List;

/**
 * Writes entries again, at the end of the shared log, if they have waited long to be applied. Otherwise a partition
 * without a quorum would hold back the oldest part of the log, which all partitions share.
 *
 * <p>A replica's whole tail is written, in order. So a restart that reads all copies ends with the replica's log as it
 * was, however many originals it reads before them. An original that does not follow is skipped, one of the same term
 * is the same entry, and one of another term is replaced by its copy, as it was when first written. If all originals
 * are still there, or the last copies are missing, the copies repeat what has been read and change nothing. The
 * originals are forgotten only once all copies are on disk. By then the store has the terms, as it does for everything
 * else that a checkpoint forgets.
 *
 * <p>Copies never take more space than was written since the previous copies, so a log that nobody writes to does not
 * grow. A full log is the exception: it takes no writes, and its oldest part has to go in any case.
 */
final class TailRewrite {
    /** A tail that is longer than this many times what one partition may have uncommitted is not copied. */
    private static final int LIMIT_FACTOR = 2;

    private final WorkerContext context;
    private final Replicas replicas;
    private long checkpointBefore;
    private long writtenBefore;

    TailRewrite(WorkerContext context, Replicas replicas) {
        this.context = context;
        this.replicas = replicas;
    }

    /**
     * Called when a checkpoint begins. Copies the tails that were already waiting at the previous one, oldest first. It
     * copies at most about as much as one partition may have uncommitted, to leave the disk time for its other work.
     */
    void run() {
        long older = checkpointBefore;
        checkpointBefore = context.lastSequence() + 1;
        long affordable = context.logIsFull() ? Long.MAX_VALUE : context.writtenBytes() - writtenBefore;
        long limit = LIMIT_FACTOR * context.settings.maxUncommittedBytes();
        long copied = 0;
        if (context.diskIsBehind() || !context.registered) {
            return;
        }
        for (Replica replica : waitingSinceBefore(older)) {
            copied += replica.unappliedBytes();
            if (copied > Math.min(limit, affordable)) {
                break;
            }
            replica.rewriteUnapplied();
            writtenBefore = context.writtenBytes();
            limit = context.settings.maxUncommittedBytes();
        }
    }

    private List<Replica> waitingSinceBefore(long sequence) {
        return replicas.all().stream()
                .map(ReplicaRoles::replica)
                .filter(replica -> replica.firstUnappliedSequence() < sequence)
                .sorted(Comparator.comparingLong(Replica::firstUnappliedSequence))
                .toList();
    }
}
