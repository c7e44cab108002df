package io.quorate.core.worker;

import io.quorate.core.log.LogRecord;
import io.quorate.core.message.Directive;
import io.quorate.core.message.DirectiveReply;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.resource.WorkerResources;
import io.quorate.core.replica.response.Responder;
import io.quorate.core.replica.state.RecoveredReplica;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.table.FrozenTable;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Executes the controller's directives. Replicas are created and dropped only by directive, and their terms outlive
 * them. TLA+ actions {@code Create} and {@code Drop}.
 */
final class DirectiveHandler {
    private final WorkerContext context;
    private final WorkerResources worker;
    private final Replicas replicas;
    private final Responder responder;
    private final Checkpoint checkpoint;
    private final Map<Integer, ReplicaMeta> dropped = new TreeMap<>();

    DirectiveHandler(WorkerResources worker, Replicas replicas, Responder responder, Checkpoint checkpoint) {
        this.context = worker.context();
        this.worker = worker;
        this.replicas = replicas;
        this.responder = responder;
        this.checkpoint = checkpoint;
    }

    /**
     * Restores the tombstone of a replica dropped before startup, and writes it to the store, which may not have it
     * yet.
     */
    void restoreTombstone(ReplicaMeta meta) {
        dropped.put(meta.partition(), meta);
        context.emit(new Effect.Flush(meta.partition(), meta, FrozenTable.empty()));
    }

    void execute(String controller, Directive directive) {
        if (!context.isRegistered()) {
            return;
        }
        Optional<ReplicaRoles> replica = replicas.find(directive.partition());
        switch (directive) {
            case Directive.Create create -> {
                if (create.disk().equals(context.self)) {
                    replica.ifPresentOrElse(this::reportAgain, () -> create(create));
                }
            }
            case Directive.Drop drop ->
                replica.filter(held -> held.replica.term() <= drop.term()).ifPresent(held -> drop(held, drop));
            case Directive.Fence fence ->
                replica.ifPresentOrElse(
                        held -> held.fence(controller, fence), () -> notHeld(controller, fence.partition()));
            case Directive.Lead lead ->
                replica.ifPresentOrElse(held -> lead(held, lead), () -> notHeld(controller, lead.partition()));
            case Directive.SetLearners setLearners ->
                replica.flatMap(ReplicaRoles::leader)
                        .filter(leader -> leader.quorum.term.number == setLearners.term())
                        .ifPresent(leader -> leader.quorum.updateLearners(setLearners.learners()));
        }
    }

    private void notHeld(String controller, int partition) {
        context.emit(new Effect.ReplyToController(controller, new DirectiveReply.NotHeld(partition, context.self)));
    }

    private void lead(ReplicaRoles replica, Directive.Lead directive) {
        replica.lead(directive);
        reportAgain(replica);
    }

    /**
     * A redundant directive means that the controller's view is outdated, perhaps because a late reply overwrote a
     * report.
     */
    private void reportAgain(ReplicaRoles replica) {
        context.reports.changed(replica.partition);
    }

    private void create(Directive.Create directive) {
        ReplicaMeta before = dropped.remove(directive.partition());
        int generation = before == null ? 0 : before.generation() + 1;
        long term = before == null ? directive.term() : Math.max(directive.term(), before.term());
        ReplicaRoles roles =
                new ReplicaRoles(RecoveredReplica.empty(directive.partition(), generation, term), worker, responder);
        Replica replica = roles.replica;
        replica.termWrittenAt(replica.persist(new LogRecord.ReplicaCreated(directive.partition(), term, generation)));
        replicas.add(roles);
        replica.table.ignoreStoreUntil(replica.flush());
        context.reports.changed(directive.partition());
    }

    private void drop(ReplicaRoles replica, Directive.Drop directive) {
        long term = Math.max(directive.term(), replica.replica.term());
        int generation = replica.replica.lastGeneration();
        replica.close();
        replicas.remove(replica.partition);
        ReplicaMeta meta = ReplicaMeta.dropped(replica.partition, generation, term);
        dropped.put(replica.partition, meta);
        worker.log().persist(new LogRecord.ReplicaDropped(replica.partition, term, generation));
        context.emit(new Effect.Flush(replica.partition, meta, FrozenTable.empty()));
        checkpoint.dropped(replica.partition);
        context.reports.requireFullReport();
    }
}
