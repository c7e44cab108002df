package io.quorate.core.worker;

import io.quorate.core.backup.Restore;
import io.quorate.core.log.Change;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.MutableContext;
import io.quorate.core.replica.lead.Leader;
import io.quorate.core.replica.state.Replica;
import java.util.Optional;

/** The operations on a worker's replicas that backup and restore need. */
public final class ReplicaBackupService {
    private final MutableContext context;
    private final Replicas replicas;

    ReplicaBackupService(MutableContext context, Replicas replicas) {
        this.context = context;
        this.replicas = replicas;
    }

    /** Makes the leaders stream their entries ({@link Effect.BackUp}) and report their commit positions. */
    public void round(BackupMessage.Round round) {
        context.backedUp(round.covered());
        if (round.id().epoch() > 0) {
            context.observe(round.id());
        }
        replicas.all()
                .forEach(roles -> roles.leader()
                        .filter(Leader::isEstablished)
                        .ifPresent(leader -> leader.backupStream.reportCommitPosition(round)));
    }

    public void stop() {
        context.backedUp(null);
    }

    /**
     * Requests a snapshot of the applied state ({@link Effect.OpenBackupSnapshot}); returns false if there is no intact
     * replica.
     */
    public boolean openSnapshot(int partition, long requestId) {
        Optional<Replica> intact = replica(partition).filter(held -> !held.isInstalling() && !held.isCorrupted());
        intact.ifPresent(replica -> {
            replica.flush();
            replica.store.submit(new Effect.OpenBackupSnapshot(
                    partition,
                    requestId,
                    replica.table.applied(),
                    replica.table.logTimeMillis(),
                    replica.table.clockOffset()));
        });
        return intact.isPresent();
    }

    /** Whether the replica exists, and is fenced if the restore's stage requires it. */
    public boolean isReadyFor(Restore restore, int partition) {
        return replica(partition)
                .filter(held -> !restore.isFencing()
                        || (held.term() == restore.position().term() && held.termIsDurable()))
                .isPresent();
    }

    /** Whether the replica's log reaches the restore position or has an unapplied put or an open transaction. */
    public boolean logConflictsWith(Restore restore, int partition) {
        return replica(partition)
                .filter(held -> held.log.last().index() >= restore.position().index()
                        || hasUnappliedKey(held)
                        || !held.transactions().isEmpty())
                .isPresent();
    }

    private static boolean hasUnappliedKey(Replica replica) {
        return replica.log.from(replica.table.applied().index() + 1, Long.MAX_VALUE).stream()
                .flatMap(entry -> entry.changes().stream())
                .anyMatch(change -> change instanceof Change.Put
                        || (change instanceof Change.PutSystem renew && SystemKeys.isTransactionId(renew.id())));
    }

    private Optional<Replica> replica(int partition) {
        return replicas.find(partition).map(roles -> roles.replica);
    }
}
