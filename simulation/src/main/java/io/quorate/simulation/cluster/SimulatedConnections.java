package io.quorate.simulation.cluster;

import io.quorate.core.access.Caller;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisBatchMerger;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.worker.WorkerCore;
import io.quorate.core.worker.gateway.Withdrawals;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Merges the Redis requests of a worker's clients, as its Redis server does. Lives as long as the worker's process. */
final class SimulatedConnections implements Withdrawals {
    private final WorkerCore core;
    private final Supplier<Now> clock;
    private final RedisBatchMerger.Scheduler timers;
    private final BiConsumer<Long, ClientReply> clients;
    private final List<Runnable> flushes = new ArrayList<>();
    private final RedisBatchMerger merger = new RedisBatchMerger(this::schedule);

    /** A batch has the ID of its first part, which its outcome always ends. So no ID is used twice. */
    private final Map<Long, Request> sent = new HashMap<>();

    SimulatedConnections(
            WorkerCore core,
            Supplier<Now> clock,
            RedisBatchMerger.Scheduler timers,
            BiConsumer<Long, ClientReply> clients) {
        this.core = core;
        this.clock = clock;
        this.timers = timers;
        this.clients = clients;
        core.attachClients(this);
    }

    @Override
    public boolean withdraws(long requestId, int command) {
        return false;
    }

    @Override
    public void shortened(long requestId) {
        Optional.ofNullable(sent.get(requestId)).ifPresent(merger::shortened);
    }

    void request(long id, ClientRequest request, long timeoutNanos) {
        long deadlineNanos = clock.get().monotonicNanos() + timeoutNanos;
        if (request instanceof ClientRequest.Redis(RedisBatch batch)
                && !batch.spansPartitions()
                && batch.scripts().isEmpty()
                && batch.after().isEmpty()
                && batch.bytes() <= RedisBatchMerger.MAX_PART_BYTES) {
            merger.add(
                    new Request(id, batch, timeoutNanos),
                    batch.atomicCommands().size(),
                    new RedisBatchMerger.Kind(batch.database(), batch.writes(), Caller.ANONYMOUS));
        } else {
            core.request(id, request, deadlineNanos, clock.get());
        }
    }

    private void schedule(long millis, Runnable step) {
        if (millis == 0) {
            flushes.add(step);
        } else {
            timers.after(millis, step);
        }
    }

    boolean hasUnsent() {
        return !flushes.isEmpty();
    }

    void flush() {
        while (hasUnsent()) {
            flushes.removeFirst().run();
        }
    }

    void respond(long id, ClientReply reply) {
        Request first = sent.remove(id);
        if (first == null) {
            clients.accept(id, reply);
        } else {
            merger.distribute(first, ((ClientReply.Executed) reply).outcome());
        }
    }

    private final class Request extends RedisBatchMerger.Part {
        private final long id;
        private final RedisBatch own;
        private final long timeoutNanos;

        Request(long id, RedisBatch own, long timeoutNanos) {
            this.id = id;
            this.own = own;
            this.timeoutNanos = timeoutNanos;
        }

        @Override
        protected int partition() {
            return own.partition();
        }

        @Override
        protected void addCommandsTo(List<AtomicCommand> batch) {
            batch.addAll(own.atomicCommands());
        }

        @Override
        protected void send(List<AtomicCommand> batch) {
            sent.put(id, this);
            core.request(
                    id,
                    new ClientRequest.Redis(own.with(batch)),
                    clock.get().monotonicNanos() + timeoutNanos,
                    clock.get());
        }

        @Override
        protected void ended(RedisOutcome outcome, int from, int to) {
            clients.accept(
                    id,
                    new ClientReply.Executed(
                            outcome instanceof RedisOutcome.Done done
                                    ? done.with(done.replies().subList(from, to))
                                    : outcome));
        }
    }
}
