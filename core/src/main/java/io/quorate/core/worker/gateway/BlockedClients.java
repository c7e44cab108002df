package io.quorate.core.worker.gateway;

import io.quorate.api.Problem;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientReply;
import io.quorate.core.redis.BlockingCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisBatch.Wait;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.rules.Rule;
import io.quorate.core.worker.WorkerCore;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The blocking Redis commands of this worker's clients (ADR 43). Each is a series of {@link Gateway} requests, one at a
 * time. An <em>attempt</em> runs the command, exactly once like any other. If it finds nothing, the leader queues the
 * client until it can wake it for the next attempt. Meanwhile the client <em>renews</em> its place, periodically and at each
 * new leader.
 *
 * <p>Only an attempt can pop, so a client that times out while none is in flight has consumed no element.
 */
public final class BlockedClients {

    public static final int MAX_CLIENTS = 10_000;

    /** The size of all blocked commands, including {@link #KEY_BYTES} for each of their keys. */
    static final long MAX_BYTES = 32 << 20;

    /** The memory that a leader needs to queue a client for a key. */
    private static final long KEY_BYTES = 256;

    private static final long RETRY_NANOS = 20 * Now.NANOS_PER_MILLI;
    private static final long LEAVE_TIMEOUT_NANOS = 1_000 * Now.NANOS_PER_MILLI;

    private static final Set<Problem> TEMPORARY =
            EnumSet.of(Problem.NO_LEADER, Problem.NO_QUORUM, Problem.OVERLOADED, Problem.DEADLINE);

    private static final class Client {
        final long requestId;
        final String user;
        final long bytes;
        final long requestTimeoutNanos;
        RedisBatch request;
        long timeoutAtNanos = Long.MAX_VALUE;

        /** See {@link BlockingCommand#pollMillis}. */
        long pollNanos;

        /** The place in the leader's queues; 0 until the first attempt has found nothing. */
        long ticket;

        /** The request in flight, or 0. */
        long sentId;

        Wait.Step sentStep = Wait.Step.ATTEMPT;
        long sentTerm;
        long firstSentNanos;
        long sentNanos;

        /** Whether the next request is an attempt. */
        boolean isWoken = true;

        long sendAtNanos;
        long timerNanos;

        Client(long requestId, String user, RedisBatch request, long bytes, long requestTimeoutNanos) {
            this.requestId = requestId;
            this.user = user;
            this.request = request;
            this.bytes = bytes;
            this.requestTimeoutNanos = requestTimeoutNanos;
        }
    }

    private final WorkerContext context;
    private final Gateway gateway;
    private final InFlightRequests requests;
    private final Map<Long, Client> clients = new LinkedHashMap<>();
    private final TreeSet<Client> timers = new TreeSet<>(Comparator.<Client>comparingLong(client -> client.timerNanos)
            .thenComparingLong(client -> client.requestId));
    private long bytes;

    BlockedClients(WorkerContext context, Gateway gateway, InFlightRequests requests) {
        this.context = context;
        this.gateway = gateway;
        this.requests = requests;
    }

    public void add(long requestId, String user, RedisBatch request, long requestTimeoutNanos) {
        BlockingCommand command = context.commands.blocking(request.command()).orElseThrow();
        long size = request.bytes() + command.keys().size() * KEY_BYTES;
        if (clients.size() >= MAX_CLIENTS || bytes + size > MAX_BYTES) {
            String detail =
                    "this worker has too many blocked clients, or they wait for too many keys: use more workers";
            respond(requestId, new RedisOutcome.NotServed(Problem.OVERLOADED, detail));
            return;
        }
        Client client = new Client(requestId, user, request, size, requestTimeoutNanos);
        client.firstSentNanos = context.nanos();
        client.pollNanos = command.pollMillis() * Now.NANOS_PER_MILLI;
        if (command.hasTimeout()) {
            client.timeoutAtNanos = context.nanos() + command.timeoutMillis() * Now.NANOS_PER_MILLI;
        }
        clients.put(requestId, client);
        bytes += size;
        send(client);
    }

    /** See {@link WorkerCore#unblock}. */
    public void unblock(long requestId, boolean isDisconnected) {
        Client client = clients.get(requestId);
        if (client != null && isDisconnected) {
            leave(client, new RedisOutcome.Unknown());
        } else if (client != null) {
            client.timeoutAtNanos = context.nanos();
            advance(client);
        }
    }

    void wake(long requestId) {
        Client client = clients.get(requestId);
        if (client != null) {
            client.isWoken = true;
            client.sendAtNanos = context.nanos();
            advance(client);
        }
    }

    /** Renews the clients whose partition has a new term. */
    void mapChanged() {
        for (Client client : clients.values()) {
            if (client.sentId == 0 && client.sentTerm != gateway.term(client.request.partition())) {
                client.sendAtNanos = context.nanos();
                schedule(client, context.nanos());
            }
        }
    }

    void tick() {
        while (!timers.isEmpty() && timers.getFirst().timerNanos <= context.nanos()) {
            advance(timers.removeFirst());
        }
        if (!timers.isEmpty()) {
            context.wakeBy(timers.getFirst().timerNanos);
        }
    }

    private void advance(Client client) {
        long now = context.nanos();
        boolean isAttempting = client.sentId != 0 && client.sentStep == Wait.Step.ATTEMPT;
        boolean hasTimedOut = client.timeoutAtNanos <= now;
        if (hasTimedOut
                && client.ticket > 0
                && !(isAttempting
                        && requests.mayTakeEffect(client.sentId)
                        && context.rules.enforces(Rule.TIMEOUT_AWAITS_ATTEMPT))) {
            leave(
                    client,
                    new RedisOutcome.Done(List.of(new Reply.NullArray()), 0, 0, false)
                            .waited(now - client.firstSentNanos));
        } else if (isAttempting || (client.sentId != 0 && !client.isWoken)) {
            schedule(client, hasTimedOut ? now + RETRY_NANOS : client.timeoutAtNanos);
        } else if (client.sendAtNanos <= now) {
            send(client);
        } else {
            schedule(client, hasTimedOut ? client.sendAtNanos : Math.min(client.sendAtNanos, client.timeoutAtNanos));
        }
    }

    private void schedule(Client client, long nanos) {
        timers.remove(client);
        client.timerNanos = nanos;
        timers.add(client);
        context.wakeBy(nanos);
    }

    private void send(Client client) {
        requests.abandon(client.sentId);
        client.sentId = requests.nextRequestId();
        client.sentStep = client.isWoken ? Wait.Step.ATTEMPT : Wait.Step.RENEW;
        client.sentTerm = gateway.term(client.request.partition());
        client.sentNanos = context.nanos();
        client.isWoken = false;
        schedule(client, Math.max(client.timeoutAtNanos, context.nanos() + 1));
        gateway.submit(
                client.sentId,
                client.user,
                client.request.as(new Wait(client.sentStep, client.requestId, client.ticket)),
                context.nanos() + client.requestTimeoutNanos,
                outcome -> handleOutcome(client, outcome));
    }

    private void handleOutcome(Client client, RedisOutcome outcome) {
        long now = context.nanos();
        client.sentId = 0;
        boolean isAttempt = client.sentStep == Wait.Step.ATTEMPT;
        if (outcome instanceof RedisOutcome.Blocked blocked) {
            client.ticket = blocked.ticket();
            client.request = client.request.with(List.of(blocked.command()));
            boolean isDue = client.isWoken || client.sentTerm != gateway.term(client.request.partition());
            client.sendAtNanos = isDue ? now : client.pollNanos > 0 ? now + client.pollNanos : renewalNanos(now);
            client.isWoken |= client.pollNanos > 0;
            advance(client);
        } else if (outcome instanceof RedisOutcome.NotServed rejected
                && TEMPORARY.contains(rejected.problem())
                && (client.ticket > 0 || now < client.timeoutAtNanos)) {
            client.isWoken |= isAttempt;
            client.sendAtNanos = now + RETRY_NANOS;
            advance(client);
        } else if (outcome instanceof RedisOutcome.Done done) {
            long waited = client.sentNanos - client.firstSentNanos;
            end(client, done.waited(waited));
        } else {
            leave(client, outcome);
        }
    }

    /** Rounds the next renewal down to a whole second, so that an idle worker sends them in batches. */
    private static long renewalNanos(long now) {
        return now - Math.floorMod(now, 1_000 * Now.NANOS_PER_MILLI) + Wait.RENEWAL_MILLIS * Now.NANOS_PER_MILLI;
    }

    /** Ends a command that the leader may still have in its queues. */
    private void leave(Client client, RedisOutcome outcome) {
        requests.abandon(client.sentId);
        end(client, outcome);
        gateway.submit(
                requests.nextRequestId(),
                client.user,
                client.request.as(new Wait(Wait.Step.LEAVE, client.requestId, client.ticket)),
                context.nanos() + LEAVE_TIMEOUT_NANOS,
                _ -> {});
    }

    private void end(Client client, RedisOutcome outcome) {
        clients.remove(client.requestId);
        timers.remove(client);
        bytes -= client.bytes;
        respond(client.requestId, outcome);
    }

    private void respond(long requestId, RedisOutcome outcome) {
        context.emit(new Effect.Respond(requestId, new ClientReply.Executed(outcome)));
    }
}
