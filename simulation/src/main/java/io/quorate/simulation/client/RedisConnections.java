package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.key.Database;
import io.quorate.core.key.LongKeys;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Publication;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.InternalCommands;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.simulation.check.DurabilityCheck;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.check.RestoredState;
import io.quorate.simulation.client.RedisCall.Form;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.queue.DatabaseClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Simulated Redis connections, whose replies must agree with a {@link RedisLog}. A write must have the reply of its step, and a
 * read that of some step during the call. The steps of a pipeline must be in its order. Together these checks show that the
 * calls are linearizable. Retries are left to the production gateway.
 */
final class RedisConnections {
    final RedisSubscriber subscriber;

    /** The partitions of the sharded database, and then two other databases that share a partition. */
    final List<RedisLog> logs = new ArrayList<>();

    /** That of the keys with {@link RedisLog#HASH_TAG}, and a database in another partition. */
    final List<RedisLog> shared;

    private final SimulatedCluster cluster;
    private final DurabilityCheck durability;

    /** The calls that must never run. */
    private final Map<RedisCall, RedisLog> withoutEffect = new LinkedHashMap<>();

    private long tokens;
    private int level;

    private record Request(
            RedisLog log,
            List<RedisCall> calls,
            RedisLog.Step start,
            long startIndex,
            long sentNanos,
            boolean faultFree) {}

    RedisConnections(SimulatedCluster cluster, ReplicaChecks invariants, DurabilityCheck durability) {
        this.cluster = cluster;
        this.durability = durability;
        this.subscriber = new RedisSubscriber(cluster, invariants);
        Partitioning partitioning = cluster.topology.partitioning();
        for (int partition = 0; partition < partitioning.partitions(); partition++) {
            logs.add(new RedisLog(cluster, Database.SHARDED, invariants.committed(partition)));
        }
        int tagged = partitioning.of(Bytes.utf8(RedisLog.HASH_TAG));
        int other = new Database(partitioning.partitioner() == Partitioner.CRC16 ? 2 : 1).partition(partitioning);
        List<Database> others = Database.UNSHARDED.stream()
                .filter(each -> each.partition(partitioning) == other)
                .toList();
        Stream.of(others.getFirst(), others.getLast())
                .forEach(each -> logs.add(new RedisLog(cluster, each, invariants.committed(other))));
        this.shared = List.of(logs.get(tagged), logs.get(partitioning.partitions()));
        shared.forEach(log -> log.hasQueues = true);
        invariants.onCommitted(this::committed);
    }

    private void committed(Entry entry, int partition) {
        logs.stream().filter(each -> each.log.partition == partition).forEach(each -> each.committed(entry));
        // A surviving controller may have lost the level.
        level = Math.max(level, cluster.controllers.committedState().level());
        for (Change change : entry.changes()) {
            if (level < FeatureLevel.V0_7
                    && change instanceof Change.Put(Bytes key, var _)
                    && (LongKeys.isLong(key) || Database.isEscaped(key))) {
                throw logs.get(partition).violation(Invariant.EVERY_PROCESS_READS, key + " is written below its level");
            }
        }
    }

    String nextToken() {
        return "call:" + ++tokens;
    }

    /** Sends a command that the model lacks, and passes on its reply. A failure is a violation if there are no faults. */
    void sendUnchecked(
            RedisLog log, SimulatedWorker worker, AtomicCommand command, boolean writes, Consumer<Reply> callback) {
        boolean faultFree = cluster.isFaultFree();
        int flushes = command.equals(InternalCommands.FLUSH) ? 1 : 0;
        log.pendingFlushes += flushes;
        long requestId = cluster.requests.expect(response -> {
            RedisOutcome outcome = ((ClientReply.Executed) response).outcome();
            log.pendingFlushes -= outcome instanceof RedisOutcome.NotServed ? flushes : 0;
            if (outcome instanceof RedisOutcome.Done done && !(done.replies().getFirst() instanceof Reply.ErrorReply)) {
                callback.accept(done.replies().getFirst());
            } else {
                log.requireFaults(faultFree, command, outcome);
            }
        });
        worker.request(requestId, new ClientRequest.Redis(log.batch(command, writes)), DatabaseClient.TIMEOUT_NANOS);
    }

    /** Checks at the end of a run that no call had an effect that its reply denied. */
    void check() {
        withoutEffect.forEach((call, log) -> log.stepOf(call).ifPresent(step -> {
            throw log.violation(
                    Invariant.REFUSED_IS_NOT_APPLIED,
                    "%s had no effect according to its reply, but is in entry %d".formatted(call, step.index()));
        }));
    }

    void checkRestored(List<RestoredState> partitions) {
        logs.forEach(each -> each.checkRestored(partitions.get(each.log.partition)));
    }

    /** It has one request in flight, and sends the calls that the leader did not reach again, as a worker does. */
    final class Connection {
        private final SimulatedWorker worker;
        private final long processEpoch;
        private final Feature feature;
        boolean isIdle = true;

        /** The position of the last message, as reported by the leaders. */
        private Optional<Publication.Predecessor> lastPublished = Optional.empty();

        /** The token of the last acknowledged message. */
        private Optional<String> lastMessage = Optional.empty();

        /** @param feature the one that its writes use */
        Connection(SimulatedWorker worker, Feature feature) {
            this.worker = worker;
            this.processEpoch = worker.processEpoch();
            this.feature = feature;
        }

        boolean isOpen() {
            return worker.isUp() && worker.processEpoch() == processEpoch;
        }

        void send(RedisLog log, List<RedisCall> calls, boolean faultFree) {
            if (!isOpen()) {
                return;
            }
            isIdle = false;
            calls.forEach(log::sent);
            lastMessage.ifPresent(last -> calls.forEach(call -> subscriber.expectAfter(call.token(), last)));
            List<Form> forms = calls.stream().map(RedisCall::form).toList();
            ClientRequest request = forms.contains(Form.HTTP)
                    ? new ClientRequest.Write(calls.getFirst().httpWrite())
                    : new ClientRequest.Redis(DatabaseClient.batch(
                            cluster,
                            log.log,
                            log.database,
                            calls.stream().map(RedisCall::atomicCommand).toList(),
                            forms.stream().anyMatch(form -> form != Form.READ),
                            forms.contains(Form.SCRIPT) ? List.of(RedisCall.SCRIPT) : List.of(),
                            lastPublished));
            var sent = new Request(log, calls, log.last(), log.log.last(), cluster.time.nanos(), faultFree);
            long requestId = cluster.requests.expect(response -> ended(sent, response));
            worker.requireResponse(requestId, request, DatabaseClient.TIMEOUT_NANOS, () -> "no response: " + calls);
        }

        private void ended(Request request, ClientReply response) {
            isIdle = true;
            switch (response) {
                case ClientReply.Executed(RedisOutcome.Done done) -> done(request, done);
                case ClientReply.Written(Outcome.Applied _) ->
                    acknowledged(request.log(), request.calls().getFirst(), response, request.start());
                case ClientReply.Written(Outcome.ConditionFailed _) ->
                    withoutEffect.put(request.calls().getFirst(), request.log());
                case ClientReply.Executed(RedisOutcome.NotServed _), ClientReply.Written(Outcome.NotApplied _) -> {
                    boolean isBackpressure = response instanceof ClientReply.Written(Outcome outcome)
                            && cluster.isBackpressure(outcome, request.sentNanos());
                    request.log().requireFaults(request.faultFree() && !isBackpressure, request.calls(), response);
                    request.calls().forEach(call -> withoutEffect.put(call, request.log()));
                }
                default -> {
                    request.log().requireFaults(request.faultFree(), request.calls(), response);
                    if (response instanceof ClientReply.Executed) {
                        cluster.coverage.record(Coverage.RareEvent.REDIS_TIMED_OUT);
                    }
                }
            }
        }

        private void done(Request request, RedisOutcome.Done done) {
            RedisLog.Step previous = request.start();
            for (int i = 0; i < done.replies().size(); i++) {
                previous = checkReply(
                        request, request.calls().get(i), done.replies().get(i), previous);
            }
            if (done.isRetry()) {
                cluster.coverage.record(Coverage.RareEvent.REDIS_RETRIED);
            }
            if (done.publishedIndex() > 0) {
                lastPublished =
                        Optional.of(new Publication.Predecessor(request.log().log.partition, done.publishedIndex()));
            }
            List<RedisCall> rest = request.calls()
                    .subList(done.replies().size(), request.calls().size());
            if (!rest.isEmpty()) {
                cluster.coverage.record(Coverage.RareEvent.REDIS_PIPELINE_SPLIT);
                isIdle = false;
                cluster.time.after(1, () -> send(request.log(), rest, request.faultFree()));
            }
        }

        /** Returns the step that the next call of the pipeline must not precede. */
        private RedisLog.Step checkReply(Request request, RedisCall call, Reply reply, RedisLog.Step previous) {
            RedisLog log = request.log();
            String error = reply instanceof Reply.ErrorReply(String text) ? text : "";
            boolean needsLevel = error.contains(Errors.LONG_KEY) || error.contains(Errors.NEW_NAME);
            if (needsLevel || error.startsWith(Problem.DISK_FULL.redisError())) {
                log.requireFaults(request.faultFree() && !(needsLevel && cluster.has(Feature.UPGRADE)), call, error);
                withoutEffect.put(call, log);
                return previous;
            }
            List<String> actual = call.normalize(reply);
            if (!call.hasEffect(actual)) {
                withoutEffect.put(call, log);
                return log.explain(call, actual, previous, request.startIndex())
                        .orElseThrow(() -> log.violation(
                                Invariant.LINEARIZABLE,
                                "%s returned %s, but no state after entry %d explains that"
                                        .formatted(call, reply, request.startIndex())));
            }
            RedisLog.Step step = acknowledged(log, call, reply, previous);
            if (!actual.equals(step.reply())) {
                throw log.violation(
                        Invariant.CONDITIONS_FOLLOW_THE_LOG,
                        "%s returned %s, but in entry %d the log implies %s"
                                .formatted(call, reply, step.index(), step.reply()));
            }
            return step;
        }

        /** Returns the step of an acknowledged write, which must come after {@code previous}. */
        private RedisLog.Step acknowledged(RedisLog log, RedisCall call, Object reply, RedisLog.Step previous) {
            RedisLog.Step step = log.stepOf(call)
                    .orElseThrow(() -> log.violation(
                            Invariant.ACKNOWLEDGED_IS_COMMITTED, call + " is not committed, but returned " + reply));
            if (step.number() <= previous.number()) {
                throw log.violation(Invariant.LINEARIZABLE, call + " ran before an earlier call");
            }
            if (call.commands().getFirst().contains("PUBLISH")) {
                if (!subscriber.isCommitted(call.token())) {
                    throw log.violation(Invariant.ACKNOWLEDGED_IS_COMMITTED, call + " has not published its token");
                }
                lastMessage = Optional.of(call.token());
            }
            cluster.coverage.used(feature);
            durability.acknowledged(
                    log.log.partition, log.log.entry(step.index()).position());
            return step;
        }
    }
}
