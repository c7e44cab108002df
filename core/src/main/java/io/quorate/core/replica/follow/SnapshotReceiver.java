package io.quorate.core.replica.follow;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.message.Replication;
import io.quorate.core.message.Replication.SnapshotChunk;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.state.Replica;
import org.jspecify.annotations.Nullable;

/** Receives a snapshot in chunks and installs it as the replica's state. TLA+ action {@code InstallSnapshot}. */
public final class SnapshotReceiver {
    /** The reply to a chunk of an unknown transfer; the leader starts over. */
    public static final int RESTART = -1;

    private final Replica replica;
    private final WorkerContext context;
    private final Follower follower;
    private final ConsistencyCheck consistencyCheck;
    private final Fencing fencing;
    private @Nullable SnapshotChunk first;
    private long transfer;
    private int nextSequence;
    private int stagedUpTo;
    private long bytes;
    private boolean lastSeen;
    private @Nullable ReplicaMeta installing;

    public SnapshotReceiver(
            Replica replica,
            WorkerContext context,
            Follower follower,
            ConsistencyCheck consistencyCheck,
            Fencing fencing) {
        this.replica = replica;
        this.context = context;
        this.follower = follower;
        this.consistencyCheck = consistencyCheck;
        this.fencing = fencing;
    }

    public boolean isReceiving() {
        return first != null;
    }

    /** Cancels the transfer after a term change or a drop. An installation in progress still completes. */
    public void cancel() {
        if (first != null && installing == null) {
            first = null;
            replica.store.submit(new Effect.AbandonSnapshot(replica.partition, transfer));
        }
    }

    public void chunk(SnapshotChunk chunk) {
        follower.follow(chunk.leader());
        if (replica.isInstalling()) {
            return;
        }
        if (alreadyHas(chunk)) {
            follower.confirm(chunk.position().index());
            follower.advance();
            follower.acknowledge();
            if (chunk.forced()) {
                reject(chunk);
            }
        } else if (chunk.sequence() == 0 && (first == null || transfer != chunk.transfer())) {
            first = chunk;
            transfer = chunk.transfer();
            stagedUpTo = -1;
            bytes = 0;
            stage(chunk);
        } else if (first == null || transfer != chunk.transfer()) {
            acknowledgeChunk(chunk.transfer(), RESTART);
        } else if (chunk.sequence() == nextSequence) {
            stage(chunk);
        } else if (chunk.sequence() <= stagedUpTo) {
            acknowledgeChunk(transfer, stagedUpTo);
        }
    }

    /**
     * Whether the snapshot is redundant: the replica has its position and requested no repair. Installing it would
     * discard later entries that may have been acknowledged.
     */
    private boolean alreadyHas(SnapshotChunk chunk) {
        LogPosition position = chunk.position();
        boolean holds = position.index() <= replica.table.applied().index() || replica.log.matches(position);
        return holds && !(chunk.forced() && canRepair(position));
    }

    /**
     * Whether the snapshot may replace a state that differs or is corrupted. It must not be older than that state,
     * because entries that were applied since may exist nowhere else.
     */
    private boolean canRepair(LogPosition position) {
        return (consistencyCheck.awaitsRepair() || replica.isCorrupted())
                && position.index() >= replica.table.applied().index();
    }

    /** Rejects an outdated repair, and requests another if one is still needed. */
    private void reject(SnapshotChunk chunk) {
        acknowledgeChunk(chunk.transfer(), RESTART);
        consistencyCheck.requestRepair();
    }

    private void stage(SnapshotChunk chunk) {
        nextSequence = chunk.sequence() + 1;
        lastSeen = chunk.last();
        bytes += chunk.data().length();
        replica.store.submit(
                new Effect.StageChunk(replica.partition, chunk.transfer(), chunk.sequence(), chunk.data()));
    }

    public void staged(long stagedTransfer, int sequence) {
        if (first == null || stagedTransfer != transfer || replica.isInstalling()) {
            return;
        }
        stagedUpTo = sequence;
        if (lastSeen && sequence == nextSequence - 1) {
            if (alreadyHas(first)) {
                abandon(first);
            } else {
                install(first);
            }
        } else {
            acknowledgeChunk(transfer, sequence);
        }
    }

    /** Discards a snapshot that the log overtook while it was being staged, so that no applied entry is lost. */
    private void abandon(SnapshotChunk overtaken) {
        cancel();
        reject(overtaken);
    }

    private void install(SnapshotChunk chunk) {
        ReplicaMeta meta = new ReplicaMeta(
                replica.partition,
                replica.generation() + 1,
                true,
                replica.term(),
                chunk.position(),
                chunk.logTimeMillis(),
                chunk.clockOffset(),
                chunk.idempotencyRecords());
        installing = meta;
        replica.installing();
        replica.store.submit(new Effect.InstallSnapshot(replica.partition, transfer, meta));
    }

    public void installed(long installedTransfer) {
        ReplicaMeta meta = installing;
        if (meta == null || first == null || installedTransfer != transfer) {
            return;
        }
        boolean keepSuffix = first.forced() && replica.log.matches(meta.applied());
        long term = first.term();
        installing = null;
        first = null;
        replica.installed(meta, keepSuffix);
        consistencyCheck.repaired(bytes);
        if (replica.term() == term) {
            follower.confirm(meta.applied().index());
            follower.acknowledge();
        }
        fencing.poll();
    }

    private void acknowledgeChunk(long ofTransfer, int sequence) {
        follower.reply(
                new Replication.SnapshotAck(replica.partition, replica.term(), context.self, ofTransfer, sequence));
    }
}
