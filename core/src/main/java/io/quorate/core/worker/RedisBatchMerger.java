package io.quorate.core.worker;

import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.WorkerContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Merges the Redis requests that different connections submit for one partition in one event loop iteration. They then
 * share a message, a retry session and its record, and a lease check.
 *
 * <p>A connection has one request per partition in flight, so merged requests are concurrent and may run in any order.
 * The leader may stop after any atomic command. The requests that it has not reached are submitted again.
 */
final class RedisBatchMerger {
    static final int MAX_MERGED_COMMANDS = 64;

    /** A larger request would gain nothing, and delay the others. */
    static final int MAX_REQUEST_BYTES = 4 << 10;

    /** What merged requests must have in common. */
    private record Kind(int partition, int database, boolean writes, String user) {}

    private record Pending(long requestId, RedisBatch request, long deadlineNanos) {}

    private static final class Group {
        final List<Pending> requests = new ArrayList<>(4);
        int atomicCommands;
    }

    private final WorkerContext context;
    private final Gateway gateway;
    private final Map<Kind, Group> groups = new LinkedHashMap<>();

    RedisBatchMerger(WorkerContext context, Gateway gateway) {
        this.context = context;
        this.gateway = gateway;
    }

    /** Submits the request to the gateway, at the latest in the next {@link #flush}. */
    void add(long requestId, String user, RedisBatch request, long deadlineNanos) {
        if (request.spansPartitions()
                || !request.scripts().isEmpty()
                || request.after().isPresent()
                || request.bytes() > MAX_REQUEST_BYTES) {
            gateway.submit(requestId, user, new ClientRequest.Redis(request), deadlineNanos);
            return;
        }
        Kind kind = new Kind(request.partition(), request.database(), request.writes(), user);
        Group group = groups.computeIfAbsent(kind, _ -> new Group());
        if (group.atomicCommands > 0
                && group.atomicCommands + request.atomicCommands().size() > MAX_MERGED_COMMANDS) {
            submit(user, group.requests);
            group = new Group();
            groups.put(kind, group);
        }
        group.requests.add(new Pending(requestId, request, deadlineNanos));
        group.atomicCommands += request.atomicCommands().size();
    }

    void flush() {
        if (!groups.isEmpty()) {
            groups.forEach((kind, group) -> submit(kind.user(), group.requests));
            groups.clear();
        }
    }

    /** The merged request has the ID of its first part, which its outcome always ends. So no ID is used twice. */
    private void submit(String user, List<Pending> parts) {
        Pending first = parts.getFirst();
        if (parts.size() == 1) {
            gateway.submit(first.requestId(), user, new ClientRequest.Redis(first.request()), first.deadlineNanos());
            return;
        }
        List<AtomicCommand> atomicCommands = new ArrayList<>(parts.size());
        long deadlineNanos = first.deadlineNanos();
        for (Pending part : parts) {
            atomicCommands.addAll(part.request().atomicCommands());
            deadlineNanos = Math.min(deadlineNanos, part.deadlineNanos());
        }
        gateway.submit(first.requestId(), user, first.request().with(atomicCommands), deadlineNanos, outcome -> {
            if (outcome instanceof RedisOutcome.Done done) {
                distribute(user, parts, done);
            } else {
                parts.forEach(part -> respond(part, outcome));
            }
        });
    }

    private void distribute(String user, List<Pending> parts, RedisOutcome.Done done) {
        List<Reply> replies = done.replies();
        int answered = 0;
        for (int from = 0; from < replies.size(); answered++) {
            Pending part = parts.get(answered);
            int to = Math.min(
                    replies.size(), from + part.request().atomicCommands().size());
            respond(
                    part,
                    new RedisOutcome.Done(
                            replies.subList(from, to), done.acks(), done.publishedIndex(), done.isRetry()));
            from = to;
        }
        if (answered < parts.size()) {
            // A long request before them may have outlasted their deadlines.
            long earliestNanos = context.nanos() + context.settings.stallNanos();
            submit(
                    user,
                    parts.subList(answered, parts.size()).stream()
                            .map(part -> new Pending(
                                    part.requestId(), part.request(), Math.max(part.deadlineNanos(), earliestNanos)))
                            .toList());
        }
    }

    private void respond(Pending part, RedisOutcome outcome) {
        context.emit(new Effect.Respond(part.requestId(), new ClientReply.Executed(outcome)));
    }
}
