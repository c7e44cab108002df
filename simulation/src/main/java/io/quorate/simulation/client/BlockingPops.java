package io.quorate.simulation.client;

import io.quorate.api.Problem;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.message.ClientReply;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.queue.DatabaseClient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Consumers of job queues. Each waits in a blocking pop, and sends the next one as soon as it has an element.
 *
 * <p>Every element that a client receives must have been taken for it by a committed pop. Every committed pop must reach a
 * client, unless a client of the same worker process was left without an outcome.
 */
final class BlockingPops {

    static final int MAX_WAITERS = 6;

    private static final List<String> TIMEOUTS_SECONDS = List.of("0", "0", "0.002", "0.02", "0.5", "3");
    private static final double INTERRUPTIONS = 0.3;
    private static final double DISCONNECTS = 0.1;
    private static final long MAX_PAUSE_MICROS = 20_000;
    private static final int END_POLLS = 40;
    private static final long END_PAUSE_NANOS = 250 * Now.NANOS_PER_MILLI;

    private record Waiter(RedisLog log, List<String> command, SimulatedWorker worker, long gateway, boolean faultFree) {
        boolean isOpen() {
            return worker.isUp() && worker.gateway() == gateway;
        }
    }

    private final SimulatedCluster cluster;
    private final Map<Long, Waiter> waiting = new TreeMap<>();
    private final List<Waiter> withoutOutcome = new ArrayList<>();
    private final Set<Long> unblocked = new HashSet<>();
    private int pausing;
    private boolean isEnding;

    BlockingPops(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Starts a consumer at this worker if there are too few. Sometimes interrupts one, just when a push may wake it. */
    void maintain(RedisLog log, SimulatedWorker worker, boolean faultFree) {
        removeDisconnected();
        if (waiting.size() + pausing < MAX_WAITERS) {
            send(new Waiter(log, anyCommand(), worker, worker.gateway(), faultFree));
        }
        if (!faultFree && cluster.time.chance(INTERRUPTIONS)) {
            cluster.time.within(1, MAX_PAUSE_MICROS, () -> unblockOldest(log));
        }
    }

    private void unblockOldest(RedisLog log) {
        waiting.entrySet().stream()
                .filter(each -> each.getValue().log() == log && each.getValue().isOpen())
                .findFirst()
                .ifPresent(oldest -> {
                    long requestId = oldest.getKey();
                    SimulatedWorker worker = oldest.getValue().worker();
                    boolean isDisconnected = cluster.time.chance(DISCONNECTS);
                    unblocked.add(requestId);
                    worker.submit(core -> core.unblock(requestId, isDisconnected, worker.now()));
                });
    }

    private void removeDisconnected() {
        waiting.values().stream().filter(waiter -> !waiter.isOpen()).forEach(withoutOutcome::add);
        waiting.values().removeIf(waiter -> !waiter.isOpen());
    }

    private List<String> anyCommand() {
        String timeout = cluster.time.any(TIMEOUTS_SECONDS);
        String queue = CollectionWorkload.QUEUE;
        return switch (cluster.time.random.nextInt(5)) {
            case 0 -> List.of("BZPOPMIN", CollectionWorkload.PRIORITY_QUEUE, timeout);
            case 1 -> List.of("BLMOVE", queue, CollectionWorkload.TAKEN, "RIGHT", "LEFT", timeout);
            case 2 -> List.of("BRPOP", queue, CollectionWorkload.TAKEN, timeout);
            default -> List.of("BRPOP", queue, timeout);
        };
    }

    private void send(Waiter waiter) {
        long requestId = cluster.requests.nextId();
        cluster.requests.expect(requestId, response -> onResponse(requestId, waiter, response));
        waiting.put(requestId, waiter);
        RedisBatch request = waiter.log().batch(DatabaseClient.arguments(waiter.command()), true);
        waiter.worker().block(requestId, request, DatabaseClient.TIMEOUT_NANOS);
    }

    private void onResponse(long requestId, Waiter waiter, ClientReply response) {
        waiting.remove(requestId);
        if (response instanceof ClientReply.Executed(RedisOutcome.Done done)) {
            answered(waiter, done, unblocked.contains(requestId));
        } else {
            waiter.log().requireFaults(waiter.faultFree(), waiter.command(), response);
            if (response instanceof ClientReply.Executed(RedisOutcome.Unknown _)) {
                withoutOutcome.add(waiter);
            }
        }
    }

    private void answered(Waiter waiter, RedisOutcome.Done done, boolean wasUnblocked) {
        Reply reply = done.replies().getFirst();
        Optional<String> element = RedisCall.flatten(reply, RedisModel::isElement)
                .filter(RedisModel::isElement)
                .findFirst();
        if (element.isPresent()) {
            if (!waiter.log().undelivered().remove(new RedisLog.Pop(waiter.gateway(), element.get()))) {
                throw waiter.log()
                        .violation(
                                Invariant.POPPED_EXACTLY_ONCE,
                                "%s returned %s, but no committed pop took it for this client"
                                        .formatted(waiter.command(), element.get()));
            }
            if (done.waitedNanos() > 0) {
                cluster.coverage.record(Coverage.RareEvent.BLOCKED_POP_SERVED);
            }
            pausing++;
            cluster.time.within(1, MAX_PAUSE_MICROS, () -> {
                pausing--;
                if (waiter.isOpen() && !isEnding) {
                    send(waiter);
                }
            });
        } else if (reply instanceof Reply.ErrorReply(String text) && text.startsWith(Problem.DISK_FULL.redisError())) {
            waiter.log().requireFaults(waiter.faultFree(), waiter.command(), text);
        } else if (reply instanceof Reply.ErrorReply(String text)
                ? !text.startsWith("WRONGTYPE")
                : waiter.command().getLast().equals("0") && !wasUnblocked) {
            throw waiter.log().violation(Invariant.WAITERS_ARE_SERVED, waiter.command() + " returned " + reply);
        }
    }

    /** @param refill gives a database's queues an element for each waiter, through a worker */
    void awaitEnd(BiConsumer<RedisLog, SimulatedWorker> refill) {
        isEnding = true;
        awaitNone(waiter -> !waiter.log().elements(waiter.command().get(1)).isEmpty());
        Map<Database, Waiter> byDatabase = new TreeMap<>();
        waiting.values().forEach(waiter -> byDatabase.put(waiter.log().database, waiter));
        byDatabase.values().forEach(waiter -> refill.accept(waiter.log(), waiter.worker()));
        awaitNone(_ -> true);
    }

    private void awaitNone(Predicate<Waiter> isDue) {
        for (int attempt = 0; ; attempt++) {
            removeDisconnected();
            Waiter due = waiting.values().stream().filter(isDue).findFirst().orElse(null);
            if (due == null) {
                return;
            }
            if (attempt == END_POLLS) {
                throw due.log()
                        .violation(
                                Invariant.WAITERS_ARE_SERVED,
                                "without faults, %s at %s stays blocked although there are elements"
                                        .formatted(due.command(), due.worker().id));
            }
            cluster.time.runFor(END_PAUSE_NANOS);
        }
    }

    /** Checks at the end of a run that each undelivered element has a client whose outcome is unknown. */
    void check(RedisLog log) {
        for (RedisLog.Pop pop : log.undelivered()) {
            Waiter owner = withoutOutcome.stream()
                    .filter(waiter -> waiter.log() == log && waiter.gateway() == pop.gateway())
                    .findFirst()
                    .orElseThrow(() -> log.violation(
                            Invariant.POPPED_EXACTLY_ONCE, pop.element() + " was popped, but no client received it"));
            withoutOutcome.remove(owner);
        }
    }
}
