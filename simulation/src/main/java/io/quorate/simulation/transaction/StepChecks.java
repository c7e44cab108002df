package io.quorate.simulation.transaction;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.backup.RoundId;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedReply;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.Message;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.transaction.TransactionId;
import io.quorate.core.transaction.TransactionRecord;
import io.quorate.core.transaction.TransactionReply;
import io.quorate.core.transaction.TransactionRequest;
import io.quorate.core.wire.TransactionCodecV1;
import io.quorate.simulation.check.CommittedLog;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.ReplicaInspector;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks what the leaders promise each other in a transaction. A broken promise shows in the history only if a second fault
 * follows at the right moment.
 */
public final class StepChecks {
    private final SimulatedCluster cluster;
    private final ReplicaChecks invariants;
    private final Partitioning partitioning;
    private final Map<Long, ClientRequest.Step> steps = new HashMap<>();

    /** The highest horizon that a leader has reported, by partition. */
    private final Map<Integer, Revision> horizons = new HashMap<>();

    /** The last answer to a backup round, by partition. */
    private final Map<Integer, Effect.ReportCommitPosition> answers = new TreeMap<>();

    StepChecks(SimulatedCluster cluster, ReplicaChecks invariants) {
        this.cluster = cluster;
        this.invariants = invariants;
        this.partitioning = cluster.topology.partitioning();
    }

    void received(Message message) {
        if (message instanceof Message.Forward(ForwardedRequest forwarded)
                && forwarded.request() instanceof ClientRequest.Step step
                && (step.request() instanceof TransactionRequest.Commit
                        || step.request() instanceof TransactionRequest.MayRelease
                        || step.request() instanceof TransactionRequest.Read)) {
            steps.put(forwarded.requestId(), step);
        }
    }

    public void check(SimulatedWorker worker, Effect effect) {
        switch (effect) {
            case Effect.SendForwardReply(
                    String _,
                    ForwardedReply.Replied(long id, ClientReply.Stepped(RoundId _, TransactionReply.Done _)))
            when steps.containsKey(id) -> checkDone(worker, Objects.requireNonNull(steps.get(id)));
            case Effect.SendForward(String _, String _, ForwardedRequest sent)
            when sent.request()
                            instanceof ClientRequest.Step(int partition, RoundId _, TransactionRequest.Prepare prepare)
                    && prepare.waits() -> checkOrder(prepare.id(), partition);
            case Effect.ReportCommitPosition answer -> answers.put(answer.partition(), answer);
            case Effect.SendForwardReply(
                    String _,
                    ForwardedReply.Replied(long id, ClientReply.Stepped(RoundId _, TransactionReply.Records read)))
            when steps.containsKey(id) ->
                horizons.merge(
                        Objects.requireNonNull(steps.get(id)).partition(),
                        read.revision(),
                        BinaryOperator.maxBy(Revision::compareTo));
            case Effect.ReportNow _ -> answers.values().forEach(answer -> checkRound(worker, answer));
            default -> {}
        }
    }

    private void checkDone(SimulatedWorker worker, ClientRequest.Step step) {
        long term = worker.inspect(step.partition()).map(ReplicaInspector::term).orElse(Long.MAX_VALUE);
        boolean isTrue = switch (step.request()) {
            case TransactionRequest.Commit(TransactionId id, Entry changes) ->
                term >= changes.term()
                        && rows(step.partition())
                                .noneMatch(row -> row.revision().index() == changes.index()
                                        && content(row).id().equals(id));
            case TransactionRequest.MayRelease(TransactionId id) -> term >= id.term();
            default -> true;
        };
        if (!isTrue) {
            throw new Violation(
                    Invariant.STEPS_ARE_TRUE,
                    "partition %d: %s confirms %s in term %d"
                            .formatted(step.partition(), worker.id, step.request(), term));
        }
    }

    /** A deadlock would only show as a delay, because an attempt gives up its locks after a while. */
    private void checkOrder(TransactionId id, int awaited) {
        if (IntStream.range(awaited + 1, cluster.topology.partitions())
                .boxed()
                .flatMap(this::rows)
                .anyMatch(row -> content(row).id().equals(id))) {
            throw new Violation(
                    Invariant.STEPS_ARE_TRUE,
                    "%s waits for partition %d with locks in a higher one".formatted(id, awaited));
        }
    }

    private void checkRound(SimulatedWorker worker, Effect.ReportCommitPosition answer) {
        if (answer.round().id().isAfter(worker.core().orElseThrow().round())
                && !cluster.controllers.isStale()
                && worker.inspect(answer.partition())
                        .filter(replica -> replica.leads()
                                && replica.term() > answer.position().term())
                        .isPresent()) {
            throw new Violation(
                    Invariant.STEPS_ARE_TRUE,
                    "partition %d: %s leads without knowing of %s".formatted(answer.partition(), worker.id, answer));
        }
    }

    /** Checks at a transaction's commit that its keys in other partitions are locked, by intents that no horizon has passed. */
    void checkLocks(TransactionCall call, int coordinator) {
        for (Bytes key : call.keys()) {
            int partition = partitioning.of(key);
            if (partition != coordinator
                    && rows(partition)
                            .noneMatch(row -> content(row) instanceof TransactionRecord.Intent intent
                                    && intent.id().coordinator() == coordinator
                                    && row.revision().compareTo(horizons.getOrDefault(partition, Revision.NONE)) >= 0
                                    && (intent.shared().contains(key)
                                            || intent.exclusive().contains(key)))) {
                throw new Violation(
                        Invariant.STEPS_ARE_TRUE,
                        "partition %d has no valid lock on %s when %s commits".formatted(partition, key, call));
            }
        }
    }

    /** Returns the rows of transactions at an index, by ID. */
    static Map<Bytes, Record> rows(CommittedLog log, long index) {
        Map<Bytes, Record> rows = new TreeMap<>();
        for (int number = 0; number == rows.size(); number++) {
            Bytes id = SystemKeys.ofTransaction(number);
            log.state(Space.SYSTEM, id, index).ifPresent(row -> rows.put(id, row));
        }
        return rows;
    }

    /** Returns the committed intents and decisions. */
    Stream<Record> rows(int partition) {
        CommittedLog log = invariants.committed(partition);
        return rows(log, log.last()).values().stream()
                .filter(row -> !row.value().bytes().isEmpty());
    }

    static TransactionRecord content(Record row) {
        return TransactionCodecV1.decode(row.value().bytes());
    }
}
