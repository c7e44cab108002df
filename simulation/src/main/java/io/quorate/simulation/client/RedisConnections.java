package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.key.Database;
import io.quorate.core.log.Publication;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.watch.MessageFeed;
import io.quorate.simulation.check.DurabilityCheck;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.FeatureClient;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Simulated Redis connections. Each has one request in flight, and sends the calls that the leader did not reach again,
 * as a worker does for a real connection. Retries are left to the production gateway.
 */
final class RedisConnections extends FeatureClient {
    private static final double SHARE = 0.12;

    private static final int CONNECTIONS = 4;
    private static final double SENDS = 0.5;

    /** How often short-lived connections send to one worker in one iteration, so that it merges their requests. */
    private static final double BURSTS = 0.1;

    private static final int BURST_CONNECTIONS = 5;

    private static final class Connection {
        final SimulatedWorker worker;
        final long processEpoch;
        boolean isIdle = true;

        /** The position of the last message, as reported by the leaders. */
        Optional<Publication.Predecessor> lastPublished = Optional.empty();

        /** The actual position of the last acknowledged message. */
        Optional<MessageFeed.Delivery> lastMessage = Optional.empty();

        Connection(SimulatedWorker worker) {
            this.worker = worker;
            this.processEpoch = worker.processEpoch();
        }

        boolean isOpen() {
            return worker.processEpoch() == processEpoch;
        }
    }

    private record Request(
            Connection connection, int partition, List<RedisCall> calls, long committedAtStart, boolean faultFree) {}

    private final DurabilityCheck durability;
    private final RedisWorkload workload;
    private final RedisSubscriber subscriber;
    private final List<RedisEffects> effects = new ArrayList<>();
    private final List<Connection> connections = new ArrayList<>();

    /** The calls that must never have an effect, with their partitions. */
    private final Map<RedisCall, Integer> withoutEffect = new LinkedHashMap<>();

    /** The flushes that were sent and not rejected. */
    private int flushes;

    RedisConnections(SimulatedCluster cluster, ReplicaChecks invariants, DurabilityCheck durability) {
        super(cluster, SHARE, Feature.PIPELINES);
        this.durability = durability;
        Database flushed = RedisDatabase.all(cluster).getLast().database;
        for (int partition = 0; partition < cluster.topology().partitions(); partition++) {
            effects.add(new RedisEffects(invariants.committed(partition), flushed));
        }
        this.workload = new RedisWorkload(cluster, invariants);
        this.subscriber = new RedisSubscriber(cluster, effects);
    }

    @Override
    public void awaitEnd() {
        subscriber.awaitEnd();
    }

    /** Sends pipelines on some idle connections, after replacing a lost connection by one to this worker. */
    @Override
    public void operate(SimulatedWorker any, boolean faultFree) {
        subscriber.maintain(any);
        connections.removeIf(connection -> !connection.isOpen());
        if (connections.size() < CONNECTIONS) {
            connections.add(new Connection(any));
        }
        List<Connection> sending = new ArrayList<>(connections);
        if (time.chance(BURSTS)) {
            any.batchNextInputs();
            Stream.generate(() -> new Connection(any)).limit(BURST_CONNECTIONS).forEach(sending::add);
        }
        for (Connection connection : sending) {
            if (connection.isIdle && time.chance(SENDS)) {
                RedisWorkload.Pipeline pipeline = workload.next();
                send(connection, pipeline.partition(), pipeline.calls(), faultFree);
            }
        }
    }

    private void send(Connection connection, int partition, List<RedisCall> calls, boolean faultFree) {
        connection.isIdle = false;
        flushes += has(calls, RedisCall.Kind.FLUSH) ? 1 : 0;
        var database = new RedisDatabase(cluster, calls.getFirst().database(), partition);
        RedisBatch batch = database.batch(
                calls.stream().map(RedisCall::atomicCommand).toList(),
                calls.stream().anyMatch(call -> call.kind() != RedisCall.Kind.GET),
                has(calls, RedisCall.Kind.SCRIPT) ? List.of(RedisCall.SCRIPT) : List.of(),
                connection.lastPublished);
        connection.lastMessage.ifPresent(last -> calls.forEach(call -> subscriber.expectAfter(call.token(), last)));
        long committed = effects.get(partition).log().last();
        var request = new Request(connection, partition, calls, committed, faultFree);
        long requestId = cluster.requests.expect(reply -> ended(request, ((ClientReply.Executed) reply).outcome()));
        connection.worker.requireResponse(
                requestId, new ClientRequest.Redis(batch), RedisDatabase.TIMEOUT_NANOS, () -> "no response: " + calls);
    }

    private static boolean has(List<RedisCall> calls, RedisCall.Kind kind) {
        return calls.stream().anyMatch(call -> call.kind() == kind);
    }

    private void ended(Request request, RedisOutcome outcome) {
        request.connection().isIdle = true;
        switch (outcome) {
            case RedisOutcome.Done done -> done(request, done);
            case RedisOutcome.NotServed _ -> {
                Violation.requireFaults(request.faultFree(), request.calls(), outcome);
                flushes -= has(request.calls(), RedisCall.Kind.FLUSH) ? 1 : 0;
                request.calls().forEach(call -> withoutEffect.put(call, request.partition()));
            }
            case RedisOutcome.Unknown _ -> {
                Violation.requireFaults(request.faultFree(), request.calls(), outcome);
                cluster.coverage().record(Coverage.RareEvent.REDIS_TIMED_OUT);
            }
            case RedisOutcome.ScriptMissing _, RedisOutcome.Blocked _, RedisOutcome.Woken _ ->
                throw new IllegalStateException("the gateway handles " + outcome);
        }
    }

    private void done(Request request, RedisOutcome.Done done) {
        Connection connection = request.connection();
        int partition = request.partition();
        checkReplies(request, done.replies());
        cluster.coverage().used(Feature.PIPELINES);
        if (done.isRetry()) {
            cluster.coverage().record(Coverage.RareEvent.REDIS_RETRIED);
        }
        if (done.publishedIndex() > 0) {
            connection.lastPublished = Optional.of(new Publication.Predecessor(partition, done.publishedIndex()));
        }
        List<RedisCall> rest =
                request.calls().subList(done.replies().size(), request.calls().size());
        if (!rest.isEmpty()) {
            cluster.coverage().record(Coverage.RareEvent.REDIS_PIPELINE_SPLIT);
            connection.isIdle = false;
            time.after(1, () -> {
                if (connection.isOpen()) {
                    send(connection, partition, rest, request.faultFree());
                }
            });
        }
    }

    private void checkReplies(Request request, List<Reply> replies) {
        int partition = request.partition();
        RedisEffects committed = effects.get(partition);
        RedisReplies check = new RedisReplies(committed, request.committedAtStart());
        for (int i = 0; i < replies.size(); i++) {
            RedisCall call = request.calls().get(i);
            if (replies.get(i) instanceof Reply.ErrorReply(String text)
                    && text.startsWith(Problem.DISK_FULL.redisError())) {
                Violation.requireFaults(request.faultFree(), request.calls(), text);
                withoutEffect.put(call, partition);
                continue;
            }
            check.check(call, replies.get(i));
            committed
                    .positionOf(call.token())
                    .ifPresentOrElse(
                            at -> applied(request, call, at.index()), () -> withoutEffect.put(call, partition));
        }
    }

    private void applied(Request request, RedisCall call, long index) {
        RedisEffects committed = effects.get(request.partition());
        durability.acknowledged(
                request.partition(), committed.log().entry(index).position());
        if (call.kind() == RedisCall.Kind.PUBLISH || call.kind() == RedisCall.Kind.SCRIPT) {
            Bytes token = Bytes.utf8(call.token());
            request.connection().lastMessage = committed.messages().reversed().stream()
                    .filter(message -> message.publication().message().equals(token))
                    .findFirst();
        }
    }

    /** Checks at the end of a run that no call had an effect that its reply denied. */
    @Override
    public void check() {
        withoutEffect.forEach((call, partition) -> effects.get(partition)
                .positionOf(call.token())
                .ifPresent(at -> {
                    throw new Violation(
                            Invariant.REFUSED_IS_NOT_APPLIED,
                            "partition %d: %s had no effect according to its reply, but is committed at %s"
                                    .formatted(partition, call, at));
                }));
        int committed = effects.stream().mapToInt(RedisEffects::flushes).sum();
        if (committed > flushes) {
            throw new Violation(
                    Invariant.REPEATED_IS_DONE_ONCE,
                    "%d calls of FLUSHDB have flushed the database %d times".formatted(flushes, committed));
        }
    }
}
