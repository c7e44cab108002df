package io.quorate.core.worker;

import io.quorate.core.log.LogRecord;
import io.quorate.core.message.Order;
import io.quorate.core.message.OrderAnswer;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.replica.ReplicaRoles;
import io.quorate.core.replica.Replicas;
import io.quorate.core.replica.state.Answers;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.RecoveredReplica;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
import io.quorate.core.replica.table.FrozenTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Carries out the controller's orders. Replicas are created and deleted by order only, and their terms outlive them.
 * Actions {@code Create} and {@code Drop}.
 */
final class OrderDesk {
    private final WorkerContext context;
    private final Replicas replicas;
    private final Answers answers;
    private final Checkpoint checkpoint;
    private final Map<Integer, ReplicaMeta> dropped = new TreeMap<>();

    OrderDesk(WorkerContext context, Replicas replicas, Answers answers, Checkpoint checkpoint) {
        this.context = context;
        this.replicas = replicas;
        this.answers = answers;
        this.checkpoint = checkpoint;
    }

    /** Remembers a replica that was deleted before this start, and tells the store, which may not know it yet. */
    void rememberDropped(ReplicaMeta meta) {
        dropped.put(meta.partition(), meta);
        context.emit(new Effect.Flush(meta.partition(), meta, FrozenTable.empty()));
    }

    List<ReplicaMeta> dropped() {
        return List.copyOf(dropped.values());
    }

    void carryOut(String controller, Order order) {
        if (!context.registered) {
            return;
        }
        Optional<ReplicaRoles> replica = replicas.find(order.partition());
        switch (order) {
            case Order.Create create -> {
                if (create.disk().equals(context.self)) {
                    replica.ifPresentOrElse(this::reportAgain, () -> create(create));
                }
            }
            case Order.Drop drop ->
                replica.filter(held -> held.replica().term() <= drop.term()).ifPresent(held -> drop(held, drop));
            case Order.Fence fence ->
                replica.ifPresentOrElse(
                        held -> held.fence(controller, fence), () -> notHeld(controller, fence.partition()));
            case Order.Lead lead ->
                replica.ifPresentOrElse(held -> lead(held, lead), () -> notHeld(controller, lead.partition()));
            case Order.Feed feed ->
                replica.flatMap(ReplicaRoles::leader)
                        .filter(leader -> leader.term().number() == feed.term())
                        .ifPresent(leader -> leader.feed(feed.learners()));
        }
    }

    private void notHeld(String controller, int partition) {
        context.emit(new Effect.AnswerOrder(controller, new OrderAnswer.NotHeld(partition, context.self)));
    }

    private void lead(ReplicaRoles replica, Order.Lead order) {
        replica.lead(order);
        reportAgain(replica);
    }

    /**
     * Reports the replica again. A controller that orders what is already so does not know that, because a late answer
     * may have undone a report.
     */
    private void reportAgain(ReplicaRoles replica) {
        context.changed.set(replica.partition);
    }

    private void create(Order.Create order) {
        ReplicaMeta before = dropped.remove(order.partition());
        int generation = before == null ? 0 : before.generation() + 1;
        long term = before == null ? order.term() : Math.max(order.term(), before.term());
        ReplicaRoles roles =
                new ReplicaRoles(RecoveredReplica.empty(order.partition(), generation, term), context, answers);
        Replica replica = roles.replica();
        replica.termWrittenAt(replica.persist(new LogRecord.ReplicaCreated(order.partition(), term, generation)));
        replicas.add(roles);
        replica.table().startsOver(replica.flush());
        context.changed.set(order.partition());
    }

    private void drop(ReplicaRoles replica, Order.Drop order) {
        long term = Math.max(order.term(), replica.replica().term());
        int generation = replica.replica().lastGeneration();
        replica.retire();
        replicas.remove(replica.partition);
        ReplicaMeta meta = ReplicaMeta.dropped(replica.partition, generation, term);
        dropped.put(replica.partition, meta);
        context.persist(new LogRecord.ReplicaDropped(replica.partition, term, generation));
        context.emit(new Effect.Flush(replica.partition, meta, FrozenTable.empty()));
        checkpoint.dropped(replica.partition);
        context.fullReportDue = true;
    }
}
