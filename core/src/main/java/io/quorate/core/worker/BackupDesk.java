package io.quorate.core.worker;

import io.quorate.core.backup.Restore;
import io.quorate.core.log.Change;
import io.quorate.core.message.BackupMessage;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.lead.Leader;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
import java.util.Optional;

/** What a backup and a restore need of a worker's replicas. */
public final class BackupDesk {
    private final WorkerContext context;
    private final Replicas replicas;

    BackupDesk(WorkerContext context, Replicas replicas) {
        this.context = context;
        this.replicas = replicas;
    }

    /** Has leaders pass their entries on from now on ({@link Effect.BackUp}), and tell their ends. */
    public void round(BackupMessage.Round round) {
        context.backedUp = round.covered();
        replicas.all()
                .forEach(roles -> roles.leader()
                        .filter(Leader::isEstablished)
                        .ifPresent(leader -> leader.tap().tellEnd(round)));
    }

    public void stop() {
        context.backedUp = null;
    }

    /** Has the store lend a snapshot of the applied state ({@link Effect.LendSnapshot}); false if there is no whole one. */
    public boolean lend(int partition, long ticket) {
        Optional<Replica> whole = replica(partition).filter(held -> !held.isInstalling() && !held.isDamaged());
        whole.ifPresent(replica -> {
            replica.flush();
            replica.store()
                    .submit(new Effect.LendSnapshot(
                            partition,
                            ticket,
                            replica.table().applied(),
                            replica.table().logTimeMillis(),
                            replica.table().clockOffset()));
        });
        return whole.isPresent();
    }

    /** Whether the replica is there, and fenced if the restore's stage asks for that. */
    public boolean isReadyFor(Restore restore, int partition) {
        return replica(partition)
                .filter(held ->
                        !restore.fences() || (held.term() == restore.position().term() && held.termIsDurable()))
                .isPresent();
    }

    /** Whether the replica's log is too long for the restore, or has a key that its applied state does not show yet. */
    public boolean logIsInTheWayOf(Restore restore, int partition) {
        return replica(partition)
                .filter(held -> held.log().last().index() >= restore.position().index() || hasUnappliedKey(held))
                .isPresent();
    }

    private static boolean hasUnappliedKey(Replica replica) {
        return replica.log().from(replica.table().applied().index() + 1, Long.MAX_VALUE).stream()
                .flatMap(entry -> entry.changes().stream())
                .anyMatch(Change.Put.class::isInstance);
    }

    private Optional<Replica> replica(int partition) {
        return replicas.find(partition).map(ReplicaRoles::replica);
    }
}
