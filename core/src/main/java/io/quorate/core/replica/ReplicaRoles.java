package io.quorate.core.replica;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.message.Directive;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.message.PartitionReport;
import io.quorate.core.message.Replication;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.LongTask;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.follow.ConsistencyCheck;
import io.quorate.core.replica.follow.CorruptionRepair;
import io.quorate.core.replica.follow.Fencing;
import io.quorate.core.replica.follow.Follower;
import io.quorate.core.replica.follow.SnapshotReceiver;
import io.quorate.core.replica.follow.Verification;
import io.quorate.core.replica.index.ReplicaIndexes;
import io.quorate.core.replica.lead.Leader;
import io.quorate.core.replica.resource.WorkerResources;
import io.quorate.core.replica.response.Responder;
import io.quorate.core.replica.rules.Invariants;
import io.quorate.core.replica.state.RecoveredReplica;
import io.quorate.core.replica.state.Replica;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A replica's role state machine: leader (a {@link Leader} is present), follower (its {@link Follower} knows a leader)
 * or fenced (neither). Unlike in Raft there is no candidate role, because the controller runs the elections. Every
 * transition goes through {@link #raiseTerm} or {@link #lead}.
 */
public final class ReplicaRoles implements Replica.Role {
    public final int partition;
    public final Replica replica;
    public final Fencing fencing;
    public final Follower follower;
    public final ConsistencyCheck consistencyCheck;
    public final SnapshotReceiver receiver;
    public final CorruptionRepair corruptionRepair;
    public final Verification verification;
    public final ReplicaIndexes indexes;
    private final WorkerContext context;
    private final WorkerResources worker;
    private @Nullable Leader leader;
    private Directive.@Nullable Lead led;
    private @Nullable ReplicaMeta loading;
    private long storedBytes;

    public ReplicaRoles(RecoveredReplica recovered, WorkerResources worker, Responder responder) {
        this.partition = recovered.partition();
        this.context = worker.context();
        this.worker = worker;
        this.replica = new Replica(recovered, context, worker.log(), worker.memory(), responder, this);
        this.fencing = new Fencing(replica, context);
        this.follower = new Follower(replica, context, worker.backpressure(), fencing);
        this.consistencyCheck = new ConsistencyCheck(replica, context, follower);
        this.receiver = new SnapshotReceiver(replica, context, follower, consistencyCheck, fencing);
        this.corruptionRepair = new CorruptionRepair(replica, context, follower, receiver);
        this.verification = new Verification(replica, context);
        this.indexes = new ReplicaIndexes(replica, context, worker.backpressure());
        replica.committed(context.rules.committedAtStart(
                recovered.commitIndex(), replica.log.last().index()));
    }

    public Optional<Leader> leader() {
        return Optional.ofNullable(leader);
    }

    @Override
    public boolean leads() {
        return leader != null;
    }

    public PartitionReport.Role role() {
        if (leader != null) {
            return PartitionReport.Role.LEADER;
        }
        return follower.leader().isPresent() ? PartitionReport.Role.FOLLOWER : PartitionReport.Role.FENCED;
    }

    /** Persists a higher term and leaves the role of the old one. TLA+ action {@code RaiseTerm}. */
    void raiseTerm(long newTerm) {
        depose();
        replica.raiseTerm(newTerm);
        follower.termRaised();
        fencing.termRaised();
        receiver.cancel();
        verification.poll();
        context.reports.changed(partition);
    }

    private void depose() {
        if (leader != null) {
            Leader deposed = leader;
            leader = null;
            deposed.stepDown();
        }
    }

    /**
     * Becomes the leader if the directive names this incarnation and the replica's current term. TLA+ action {@code Lead}.
     */
    public void lead(Directive.Lead directive) {
        boolean accepted = context.rules.acceptsLead(directive, replica.term(), context.incarnation)
                && directive.configuration().contains(context.self)
                && leader == null
                && follower.leader().isEmpty()
                && !replica.isInstalling();
        if (accepted) {
            leader = new Leader(replica, worker, indexes, directive);
            led = directive;
            leader.start();
            context.reports.changed(partition);
        }
    }

    /**
     * Makes the records that a load of Redis's files has staged in the store the replica's state (ADR 116). A leader without
     * peers commits by itself, so to the protocol this is an entry that is committed and trimmed at once. Any later peer
     * therefore gets a snapshot. The leader starts again, because it caches facts about the state.
     *
     * @return false, without any change, unless the replica is such a leader
     */
    public boolean installLoaded(long keys) {
        if (leader == null
                || !leader.isEstablished()
                || !leader.quorum.term.peers().isEmpty()) {
            return false;
        }
        depose();
        loading = new ReplicaMeta(
                partition,
                replica.generation() + 1,
                true,
                replica.term(),
                new LogPosition(replica.term(), replica.log.last().index() + 1),
                replica.clock.next(),
                replica.clock.offset(),
                0);
        replica.installing();
        replica.store.submit(new Effect.InstallSnapshot(partition, context.nextTransfer(), loading));
        context.redis().changed(Math.clamp(keys, 0, Integer.MAX_VALUE));
        return true;
    }

    /** A snapshot has become the stored state. */
    public void installed(long transfer) {
        if (loading == null || led == null) {
            receiver.installed(transfer);
        } else {
            replica.installed(loading, false);
            loading = null;
            lead(led);
            fencing.poll();
        }
        verification.poll();
    }

    /** Adopts the fence's term, and replies once no leader of an older term can still be serving. */
    public void fence(String controller, Directive.Fence directive) {
        if (directive.term() < replica.term()) {
            context.emit(new Effect.ReplyToController(
                    controller, new DirectiveReply.TermTooOld(partition, replica.term(), context.self)));
            return;
        }
        if (directive.term() > replica.term()) {
            long ledTerm = leads() ? replica.term() : 0;
            raiseTerm(directive.term());
            if (ledTerm > 0) {
                context.emit(new Effect.ReplyToController(
                        controller, new DirectiveReply.LeaseReleased(partition, ledTerm, context.self)));
            }
        }
        fencing.requestFence(controller, directive.releasedTerm());
    }

    /** Steps down and cancels all requests and store work, because the replica is being dropped. */
    public void close() {
        depose();
        follower.termRaised();
        fencing.termRaised();
        receiver.cancel();
        verification.close();
        indexes.close();
        replica.close();
    }

    /** Whether to accept a leader's request. A stale term is rejected and a higher term is adopted. */
    public boolean admits(String from, Replication.Request request) {
        if (request.term() < replica.term()) {
            context.emit(new Effect.SendReply(from, new Replication.Deposed(partition, replica.term(), context.self)));
            return false;
        }
        if (request.term() > replica.term()) {
            raiseTerm(request.term());
        }
        Invariants.check(leader == null, "two leaders in one term");
        return true;
    }

    @Override
    public void written() {
        if (leader != null) {
            leader.quorum.relaxed.advance();
        } else {
            follower.acknowledgeWritten();
        }
    }

    @Override
    public void durable() {
        if (leader != null) {
            leader.advance();
        } else {
            follower.advance();
            follower.acknowledge();
        }
        fencing.poll();
    }

    @Override
    public void replaced() {
        indexes.compareAll();
    }

    public void taskEnded(LongTask task) {
        boolean wasUpdate = indexes.taskEnded(task);
        if (leader != null && wasUpdate) {
            leader.searches.updated();
        } else if (leader != null) {
            leader.taskEnded(task);
        } else {
            indexes.tick();
        }
    }

    @Override
    public void applied(Entry entry) {
        indexes.applied(entry);
        if (leader != null) {
            leader.applied(entry);
        } else if (context.isRegistered() && !replica.isCorrupted()) {
            // Bounded reads need the table. Until registration, the store may hold a dropped replica.
            replica.transactions().load();
        }
        if (entry.plain() != null) {
            return;
        }
        for (Change change : entry.changes()) {
            if (change instanceof Change.Checksum checksum) {
                consistencyCheck.reached(checksum.comparison(), entry.index());
            }
        }
    }

    @Override
    public void trimLog() {
        if (leader == null) {
            replica.log.trim(replica.table.applied().index(), worker.memory().retainedBytes());
        } else {
            leader.quorum.replicator.trimLog(storedBytes);
        }
    }

    /** Records the replica's approximate size in the store, for the next report. */
    public void measured(long sizeBytes) {
        if (sizeBytes != storedBytes) {
            storedBytes = sizeBytes;
            context.reports.progressed(partition);
        }
    }

    /** Returns the estimated size in the store, including unflushed data. */
    public long sizeBytes() {
        return storedBytes + replica.table.unflushedBytes();
    }

    public PartitionReport report() {
        return new PartitionReport(
                partition,
                replica.term(),
                role(),
                leader != null && leader.isEstablished(),
                replica.log.last(),
                replica.log.termEnds(replica.commitIndex()),
                replica.commitIndex(),
                replica.table.applied().index(),
                sizeBytes(),
                replica.isCorrupted(),
                verification.isComplete(),
                leader == null ? List.of() : leader.quorum.peers());
    }
}
