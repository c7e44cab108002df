package io.quorate.core.worker;

import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.resource.Backpressure;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerLog;
import java.util.Comparator;
import java.util.List;

/**
 * Rewrites long-unapplied entries at the end of the shared log. Otherwise one partition without a quorum would block
 * truncation of the log for all partitions.
 *
 * <p>A replica's whole tail is rewritten in order, so recovery yields the same log however many of the originals
 * remain: an original that does not continue the log is skipped, one of the same term is identical, and one of another
 * term is replaced by its copy, as when it was first written. If all originals remain, or the last copies are missing,
 * the copies change nothing. The originals are released only once all copies are durable, and by then the checkpoint
 * has stored the terms.
 *
 * <p>Copies never exceed the bytes written since the previous copies, so an idle log does not grow. A full log is the
 * exception, because it accepts no writes until it is truncated.
 */
final class TailRewrite {
    /** A tail longer than this multiple of a partition's uncommitted limit is not rewritten. */
    private static final int LIMIT_FACTOR = 2;

    private final WorkerContext context;
    private final WorkerLog log;
    private final Backpressure backpressure;
    private final Replicas replicas;
    private long checkpointBefore;
    private long writtenBefore;

    TailRewrite(WorkerContext context, WorkerLog log, Backpressure backpressure, Replicas replicas) {
        this.context = context;
        this.log = log;
        this.backpressure = backpressure;
        this.replicas = replicas;
    }

    /**
     * Rewrites the tails that were already unapplied at the previous checkpoint, oldest first. The total is limited to
     * about one partition's uncommitted limit, to leave disk bandwidth for other work.
     */
    void run() {
        long older = checkpointBefore;
        checkpointBefore = log.lastSequence() + 1;
        long budgetBytes = backpressure.logIsFull() ? Long.MAX_VALUE : log.writtenBytes() - writtenBefore;
        long limit = LIMIT_FACTOR * context.settings.maxUncommittedBytes();
        long copied = 0;
        if (backpressure.diskIsBehind() || !context.isRegistered()) {
            return;
        }
        for (Replica replica : waitingSinceBefore(older)) {
            copied += replica.unappliedBytes();
            if (copied > Math.min(limit, budgetBytes)) {
                break;
            }
            replica.rewriteUnapplied();
            writtenBefore = log.writtenBytes();
            limit = context.settings.maxUncommittedBytes();
        }
    }

    private List<Replica> waitingSinceBefore(long sequence) {
        return replicas.all().stream()
                .map(roles -> roles.replica)
                .filter(replica -> replica.firstUnappliedSequence() < sequence)
                .sorted(Comparator.comparingLong(Replica::firstUnappliedSequence))
                .toList();
    }
}
