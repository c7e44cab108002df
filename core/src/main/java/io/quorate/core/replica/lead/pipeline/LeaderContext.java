package io.quorate.core.replica.lead.pipeline;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.activity.TransactionCounts;
import io.quorate.core.key.Database;
import io.quorate.core.replica.catchup.LeaderTerm;
import io.quorate.core.replica.context.LeaderComponent;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.entry.OpenEntry;
import io.quorate.core.replica.evaluation.PendingLoads;
import io.quorate.core.replica.lease.Lease;
import io.quorate.core.replica.lock.Locks;
import io.quorate.core.replica.lock.LongLocks;
import io.quorate.core.replica.quorum.CommitQueue;
import io.quorate.core.replica.quorum.Quorum;
import io.quorate.core.replica.quorum.RelaxedReplies;
import io.quorate.core.replica.resource.WriteThrottle;
import io.quorate.core.replica.state.Replica;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The pipeline that all requests of a {@code Leader} share: they wait for loads and locks, and then for the commit. */
public record LeaderContext(
        Replica replica,
        WorkerContext worker,
        LeaderTerm term,
        OpenEntry openEntry,
        Lease lease,
        Locks locks,
        LongLocks longLocks,
        PendingLoads loads,
        CommitQueue commits,
        RelaxedReplies relaxed,
        WriteThrottle throttle) {

    public static LeaderContext of(Replica replica, WorkerContext worker, Quorum quorum, TransactionCounts counts) {
        LongLocks longLocks = new LongLocks(
                replica.partition, quorum.term.number, replica.responder, worker, quorum.stall::isStalled);
        return new LeaderContext(
                replica,
                worker,
                quorum.term,
                new OpenEntry(replica, worker, quorum.term.number),
                quorum.lease,
                new Locks(replica.partition, worker, counts, longLocks),
                longLocks,
                new PendingLoads(replica),
                new CommitQueue(() -> replica.table.applied().index()),
                quorum.relaxed,
                quorum.throttle);
    }

    public List<LeaderComponent> components() {
        return List.of(locks, longLocks, loads, commits);
    }

    /** Calls the listener once the entry is applied, or, for a relaxed database, released. */
    public void await(long index, @Nullable Database database, CommitQueue.Listener listener) {
        if (index <= replica.table.applied().index()) {
            listener.applied();
        } else if (database != null && worker.redis().config().isRelaxed(database)) {
            relaxed.await(database, index, listener);
        } else {
            replica.awaitSync();
            commits.await(index, listener);
        }
    }

    /** The leader accepts no request before this is known. */
    public Partitioning partitioning() {
        return worker.partitioning().orElseThrow();
    }

    /** Whether a stored key is in this partition. A key that is written elsewhere could never be read. */
    public boolean owns(Bytes key) {
        return partitioning().of(key) == replica.partition;
    }

    /** As {@link #owns}, with a {@link Partitioning} of its own: that of the event loop is not thread-safe. */
    public Predicate<Bytes> ownsOnAnotherThread() {
        Partitioning own =
                new Partitioning(partitioning().partitions(), partitioning().partitioner());
        int partition = replica.partition;
        return key -> own.of(key) == partition;
    }

    /** The message for a key that it does not {@linkplain #owns own}. */
    public String misdirected() {
        return "a key was sent to partition " + replica.partition
                + ", which it does not belong to; nothing was changed";
    }
}
