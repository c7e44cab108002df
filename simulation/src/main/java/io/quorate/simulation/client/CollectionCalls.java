package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.check.DurabilityCheck;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.FeatureClient;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends calls on the collections of two databases, and checks their replies against the {@link CollectionLog}. The
 * databases are flushed by the other clients.
 */
final class CollectionCalls extends FeatureClient {
    private static final double SHARE = 0.12;

    private static final int MAX_IN_FLIGHT = 6;
    private static final double HTTP_WRITES = 0.1;

    /** Receives the token of an HTTP write that stores no value. */
    private static final Bytes TOKEN_KEY = Bytes.utf8(RedisDatabase.HASH_TAG + "token");

    private record Request(
            CollectionLog log,
            List<CollectionCall> calls,
            SimulatedWorker worker,
            long processEpoch,
            CollectionLog.Step start,
            long startIndex,
            long sentNanos,
            boolean faultFree) {
        boolean isOpen() {
            return worker.processEpoch() == processEpoch;
        }
    }

    private final DurabilityCheck durability;
    private final CollectionWorkload workload;
    private final BlockingPops blocking;
    private final List<CollectionLog> logs = new ArrayList<>();
    private final List<Request> inFlight = new ArrayList<>();

    /** The calls that must never run. */
    private final Map<CollectionCall, CollectionLog> rejected = new LinkedHashMap<>();

    CollectionCalls(SimulatedCluster cluster, ReplicaChecks invariants, DurabilityCheck durability) {
        super(cluster, SHARE, Feature.COLLECTIONS);
        this.durability = durability;
        this.workload = new CollectionWorkload(time.random());
        if (cluster.has(Feature.COLLECTIONS)) {
            for (RedisDatabase database : RedisDatabase.all(cluster)) {
                logs.add(new CollectionLog(database, invariants.committed(database.partition)));
            }
        }
        this.blocking = new BlockingPops(cluster);
    }

    @Override
    public void operate(SimulatedWorker worker, boolean faultFree) {
        CollectionLog log = time.any(logs);
        blocking.maintain(log, worker, faultFree);
        inFlight.removeIf(request -> !request.isOpen());
        if (faultFree || inFlight.size() < MAX_IN_FLIGHT) {
            boolean isHttp = log.database.database.isSharded() && time.chance(HTTP_WRITES);
            send(log, isHttp ? List.of(workload.httpWrite()) : workload.pipeline(log), worker, faultFree);
        }
    }

    private void send(CollectionLog log, List<CollectionCall> calls, SimulatedWorker worker, boolean faultFree) {
        calls.forEach(log::sent);
        long now = time.nanos();
        var sent = new Request(log, calls, worker, worker.processEpoch(), log.last(), log.log.last(), now, faultFree);
        inFlight.add(sent);
        ClientRequest request = calls.getFirst().form() == CollectionCall.Form.HTTP
                ? new ClientRequest.Write(httpWrite(calls.getFirst()))
                : new ClientRequest.Redis(log.database.batch(
                        calls.stream().map(CollectionCall::atomicCommand).toList(),
                        calls.stream().anyMatch(call -> call.form() != CollectionCall.Form.READ),
                        calls.stream().anyMatch(call -> call.form() == CollectionCall.Form.SCRIPT)
                                ? List.of(CollectionCall.SCRIPT)
                                : List.of(),
                        Optional.empty()));
        long requestId = cluster.requests.expect(response -> onResponse(sent, response));
        worker.requireResponse(
                requestId, request, RedisDatabase.TIMEOUT_NANOS, () -> log.describe("no response: " + calls));
    }

    private static WriteRequest httpWrite(CollectionCall call) {
        List<String> command = call.commands().getFirst();
        Bytes key = Bytes.utf8(command.get(1));
        Value token = Value.raw(Bytes.utf8(call.token()), "");
        Command storeToken = new Command.Put(TOKEN_KEY, token);
        if (command.getFirst().equals("DEL")) {
            return new WriteRequest(List.of(new Command.Delete(key), storeToken), Optional.empty());
        }
        Lifetime ttl = new Lifetime.For(Long.parseLong(command.getLast()));
        return command.getFirst().equals("SET")
                ? WriteRequest.of(new Command.Put(key, token, Condition.ALWAYS, ttl))
                : new WriteRequest(
                        List.of(new Command.Retime(key, ttl, Condition.ALWAYS), storeToken), Optional.empty());
    }

    private void onResponse(Request request, ClientReply response) {
        inFlight.remove(request);
        switch (response) {
            case ClientReply.Executed(RedisOutcome.Done done) -> checkReplies(request, done.replies());
            case ClientReply.Written(Outcome.Applied _) ->
                acknowledged(request, request.calls().getFirst(), request.start());
            case ClientReply.Written(Outcome.ConditionFailed _) -> reject(request, 0);
            case ClientReply.Executed(RedisOutcome.NotServed _), ClientReply.Written(Outcome.NotApplied _) -> {
                requireFaults(request, response);
                reject(request, 0);
            }
            default -> requireFaults(request, response);
        }
    }

    private void checkReplies(Request request, List<Reply> replies) {
        CollectionLog log = request.log();
        CollectionLog.Step previous = request.start();
        for (int i = 0; i < replies.size(); i++) {
            CollectionCall call = request.calls().get(i);
            List<String> reply = call.normalize(replies.get(i));
            if (replies.get(i) instanceof Reply.ErrorReply(String text)
                    && text.startsWith(Problem.DISK_FULL.redisError())) {
                requireFaults(request, text);
                rejected.put(call, log);
            } else if (call.form() == CollectionCall.Form.READ) {
                previous = log.explain(call, reply, previous, request.startIndex())
                        .orElseThrow(() -> log.violation(
                                Invariant.LINEARIZABLE,
                                "%s returned %s, but no state after entry %d explains that"
                                        .formatted(call, reply, request.startIndex())));
            } else {
                previous = acknowledged(request, call, previous);
                if (!reply.equals(previous.reply())) {
                    throw log.violation(
                            Invariant.CONDITIONS_FOLLOW_THE_LOG,
                            "%s returned %s, but in entry %d the log implies %s"
                                    .formatted(call, reply, previous.index(), previous.reply()));
                }
            }
        }
        reject(request, replies.size());
    }

    /** Returns the step of an acknowledged write, which must come after {@code previous}. */
    private CollectionLog.Step acknowledged(Request request, CollectionCall call, CollectionLog.Step previous) {
        CollectionLog log = request.log();
        CollectionLog.Step step = log.stepOf(call)
                .orElseThrow(() -> log.violation(Invariant.ACKNOWLEDGED_IS_COMMITTED, call + " is not committed"));
        if (step.number() <= previous.number()) {
            throw log.violation(Invariant.LINEARIZABLE, call + " ran before an earlier call");
        }
        cluster.coverage().used(Feature.COLLECTIONS);
        durability.acknowledged(
                log.database.partition, log.log.entry(step.index()).position());
        return step;
    }

    private void reject(Request request, int from) {
        request.calls().stream().skip(from).forEach(call -> rejected.put(call, request.log()));
    }

    private void requireFaults(Request request, Object response) {
        boolean isBackpressure = response instanceof ClientReply.Written(Outcome outcome)
                && cluster.isBackpressure(outcome, request.sentNanos());
        request.log().requireFaults(request.faultFree() && !isBackpressure, request.calls(), response);
    }

    /** Checks that, without faults, blocked clients get the elements that are there, and those that are added. */
    @Override
    public void awaitEnd() {
        blocking.awaitEnd((log, worker) -> send(log, List.of(workload.refill(BlockingPops.MAX_WAITERS)), worker, true));
    }

    /** Checks at the end of a run that no rejected call has run, and every pop is accounted for. */
    @Override
    public void check() {
        rejected.forEach((call, log) -> log.stepOf(call).ifPresent(step -> {
            throw log.violation(
                    Invariant.REFUSED_IS_NOT_APPLIED,
                    "%s did not run according to its reply, but is in entry %d".formatted(call, step.index()));
        }));
        logs.forEach(blocking::check);
    }
}
