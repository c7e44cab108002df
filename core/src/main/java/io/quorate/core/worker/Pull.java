package io.quorate.core.worker;

import io.quorate.core.cluster.Now;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.follow.ConsistencyCheck;
import java.util.TreeSet;

/** Runs a consistency check of every follower on this worker against its leader. */
final class Pull {
    /** Replicas that were not compared within this time are reported as behind. */
    private static final long TIMEOUT_NANOS = 20_000 * Now.NANOS_PER_MILLI;

    private final WorkerContext context;
    private final long requestId;
    private final long startedNanos;
    private final TreeSet<Integer> pending = new TreeSet<>();
    private int compared;
    private int repaired;
    private long bytes;

    Pull(WorkerContext context, long requestId) {
        this.context = context;
        this.requestId = requestId;
        this.startedNanos = context.nanos();
    }

    /** Starts all checks at once, identified by the request ID. */
    void start(Replicas replicas) {
        for (ReplicaRoles replica : replicas.all()) {
            if (!replica.leads()) {
                pending.add(replica.partition);
                replica.consistencyCheck.start(requestId, this::ended);
            }
        }
        context.wakeBy(startedNanos + TIMEOUT_NANOS);
    }

    private void ended(ConsistencyCheck.Result comparison) {
        if (pending.remove(comparison.partition())) {
            compared++;
            bytes += comparison.bytes();
            repaired += comparison.repaired() ? 1 : 0;
        }
    }

    /** Emits the result if the pull has finished or timed out; returns whether it has. */
    boolean poll() {
        boolean late = context.nanos() - startedNanos >= TIMEOUT_NANOS;
        if (!pending.isEmpty() && !late) {
            context.wakeBy(startedNanos + TIMEOUT_NANOS);
            return false;
        }
        context.emit(new Effect.PullDone(
                requestId,
                compared + pending.size(),
                pending.size(),
                repaired,
                bytes,
                (context.nanos() - startedNanos) / Now.NANOS_PER_MILLI));
        return true;
    }
}
