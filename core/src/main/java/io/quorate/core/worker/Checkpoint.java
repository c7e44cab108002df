package io.quorate.core.worker;

import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.resource.Backpressure;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerLog;
import io.quorate.core.replica.table.FrozenTable;
import java.util.HashMap;
import java.util.Map;

/**
 * Flushes the applied state to the store so that the shared log can be truncated.
 *
 * <p>It flushes every replica, or awaits a flush in progress, and syncs the store. It then releases the records written
 * before the checkpoint started, up to the first unapplied entry. Entries that have been unapplied since the previous
 * checkpoint are rewritten first ({@link TailRewrite}), so that they do not block truncation.
 */
public final class Checkpoint {
    private final WorkerContext context;
    private final WorkerLog log;
    private final Replicas replicas;
    private final TailRewrite rewrite;
    private final Map<Integer, FrozenTable> outstanding = new HashMap<>();
    private long number;
    private long belowSequence;
    private long lastCopy;
    private long installsBefore;
    private boolean running;
    private boolean storeIsSynced;

    Checkpoint(WorkerContext context, WorkerLog log, Backpressure backpressure, Replicas replicas) {
        this.context = context;
        this.log = log;
        this.replicas = replicas;
        this.rewrite = new TailRewrite(context, log, backpressure, replicas);
    }

    public boolean isRunning() {
        return running;
    }

    public boolean canStart() {
        return !running && !anyInstalling();
    }

    void start() {
        if (!canStart()) {
            return;
        }
        running = true;
        storeIsSynced = false;
        number++;
        installsBefore = log.installs();
        belowSequence = log.lastSequence() + 1;
        rewrite.run();
        lastCopy = log.lastSequence();
        for (ReplicaRoles roles : replicas.all()) {
            Replica replica = roles.replica;
            belowSequence = Math.min(belowSequence, replica.firstUnappliedSequence());
            replica.flushForCheckpoint().ifPresent(table -> outstanding.put(replica.partition, table));
        }
        syncWhenFlushed();
    }

    private boolean anyInstalling() {
        return replicas.all().stream().map(roles -> roles.replica).anyMatch(Replica::isInstalling);
    }

    void flushed(int partition, FrozenTable table) {
        if (outstanding.remove(partition, table)) {
            syncWhenFlushed();
        }
    }

    private void syncWhenFlushed() {
        if (running && outstanding.isEmpty()) {
            context.emit(new Effect.SyncStore(number));
        }
    }

    /** Stops waiting for the flush of a replica that was deleted. */
    void dropped(int partition) {
        if (outstanding.remove(partition) != null) {
            syncWhenFlushed();
        }
    }

    void synced(long checkpoint) {
        if (running && checkpoint == number) {
            storeIsSynced = true;
            releaseWhenDurable();
        }
    }

    void logSynced() {
        if (running && storeIsSynced) {
            releaseWhenDurable();
        }
    }

    private void releaseWhenDurable() {
        if (log.durableSequence() < lastCopy) {
            return;
        }
        running = false;
        if (installsBefore == log.installs() && !anyInstalling()) {
            context.emit(new Effect.ReleaseLog(belowSequence));
        }
    }
}
