package io.quorate.simulation.transaction;

import io.quorate.api.Bytes;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.ReadRequest;
import io.quorate.api.Record;
import io.quorate.api.ScanDetail;
import io.quorate.api.WriteRequest;
import io.quorate.core.backup.RoundId;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.key.LongKeys;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.ForwardedRequest;
import io.quorate.core.message.Message;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.AtomicCommand;
import io.quorate.core.redis.DeclaredKeys;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.RedisOutcome;
import io.quorate.core.redis.Reply;
import io.quorate.core.scan.AtomicPage;
import io.quorate.core.scan.MergedScan;
import io.quorate.core.transaction.TransactionId;
import io.quorate.core.transaction.TransactionRequest;
import io.quorate.core.wire.ItemResultsV1;
import io.quorate.redis.LeaderCommands;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.Feature;
import io.quorate.simulation.cluster.FeatureClient;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sends concurrent calls on a few keys of all partitions, as atomic writes, Redis transactions, single-key calls and
 * listings, and checks their responses against the {@link SerialHistory}.
 */
public final class TransactionCalls extends FeatureClient {
    private static final double SHARE = 0.1;
    private static final long TIMEOUT_NANOS = 4_000 * Now.NANOS_PER_MILLI;
    private static final int MAX_BURST = 4;
    private static final long BURST_MICROS = 8_000;
    private static final int MAX_ATTEMPTS = 3;
    private static final double LONG_REQUESTS = 0.7;
    private static final double LISTINGS = 0.1;
    private static final double OTHER_KEYS = 0.2;

    /** How often a key of a call is read as soon as the call has committed. */
    private static final double PROBES = 0.3;

    /** @param start the state of the history when the call was first sent */
    private record Sent(TransactionCall call, int start, int attempt, boolean faultFree) {}

    private final Partitioning partitioning;
    private final SerialHistory history;
    final RestoredTransactions restored;
    public final StepChecks steps;
    private final List<TransactionCall> rejected = new ArrayList<>();

    public TransactionCalls(SimulatedCluster cluster, ReplicaChecks invariants) {
        super(cluster, SHARE, Feature.TRANSACTIONS);

        this.partitioning = cluster.topology.partitioning();
        this.history = new SerialHistory(cluster, invariants);
        this.restored = new RestoredTransactions(history, partitioning);
        this.steps = new StepChecks(cluster, invariants);
        invariants.onCommitted(
                (entry, partition) -> history.committed(entry, partition).forEach(call -> {
                    cluster.coverage.used(Feature.TRANSACTIONS);
                    steps.checkLocks(call, partition);
                    probe(call);
                }));
    }

    /** Also sends a step to the deposed leaders of its partition, as a worker with a stale map would. */
    public void received(SimulatedWorker worker, Message message) {
        steps.received(message);
        if (message instanceof Message.Forward(ForwardedRequest forwarded)
                && forwarded.request()
                        instanceof ClientRequest.Step(int partition, RoundId round, TransactionRequest request)) {
            if (request instanceof TransactionRequest.Prepare prepare) {
                TransactionId id = prepare.id();
                misdirect(
                        worker,
                        new ClientRequest.Step(id.coordinator(), round, new TransactionRequest.MayRelease(id)),
                        id.term());
            } else if (request instanceof TransactionRequest.Commit commit
                    && !leadsBefore(worker, partition, commit.changes().term())) {
                misdirect(
                        worker,
                        new ClientRequest.Step(partition, round, commit),
                        commit.changes().term());
            }
        }
    }

    private void misdirect(SimulatedWorker from, ClientRequest.Step step, long term) {
        for (SimulatedWorker deposed : cluster.workers) {
            if (deposed != from && leadsBefore(deposed, step.partition(), term)) {
                var request = new ForwardedRequest(
                        cluster.requests.nextId(), step.partition(), TIMEOUT_NANOS / Now.NANOS_PER_MILLI, 0, step);
                time.after(1, () -> deposed.receive(from.id, new Message.Forward(request)));
            }
        }
    }

    private static boolean leadsBefore(SimulatedWorker worker, int partition, long term) {
        return worker.inspect(partition)
                .filter(replica -> replica.leads() && replica.term() < term)
                .isPresent();
    }

    /** Starts some calls within a few milliseconds, at any workers. */
    @Override
    public void operate(SimulatedWorker any, boolean faultFree) {
        for (int left = time.random.nextInt(MAX_BURST); left >= 0; left--) {
            soon(worker -> {
                if (time.chance(LISTINGS)) {
                    list(worker, faultFree);
                    return;
                }
                // An upgrade may end without the feature level of long keys.
                boolean mayUseLongKey = cluster.has(Feature.LONG_KEYS) && !(faultFree && cluster.has(Feature.UPGRADE));
                var call =
                        TransactionCall.random("transaction-" + cluster.requests.nextId(), mayUseLongKey, time.random);
                history.sent(call);
                send(worker, new Sent(call, history.now(), 1, faultFree));
            });
        }
        if (time.chance(OTHER_KEYS)) {
            soon(this::changeOtherKeys);
        }
    }

    private void soon(Consumer<SimulatedWorker> action) {
        time.within(
                1,
                BURST_MICROS,
                () -> cluster.anyRunningWorker()
                        .filter(SimulatedWorker::isConfirmed)
                        .ifPresent(action));
    }

    private void probe(TransactionCall committed) {
        if (time.chance(PROBES)) {
            Bytes key = time.any(committed.puts());
            soon(worker -> send(worker, new Sent(TransactionCall.reading(List.of(key)), history.now(), 1, false)));
        }
    }

    private void request(SimulatedWorker worker, ClientRequest request, Consumer<ClientReply> callback) {
        long requestId = cluster.requests.expect(callback);
        worker.requireResponse(requestId, request, TIMEOUT_NANOS, () -> "no response to request " + requestId);
    }

    private void send(SimulatedWorker worker, Sent sent) {
        TransactionCall call = sent.call();
        int form = sent.attempt() > 1 ? 0 : time.random.nextInt(3);
        if (sent.attempt() == 1 && mayBeLong(call) && time.chance(LONG_REQUESTS)) {
            execute(worker, sent, call.longRequest());
        } else if (!call.writes() && call.keys().size() == 1 && form < 2) {
            request(
                    worker,
                    new ClientRequest.Read(ReadRequest.linearizable(call.keys().getFirst())),
                    reply -> {
                        switch (((ClientReply.Read) reply).outcome()) {
                            case ReadOutcome.Found found ->
                                applied(sent, List.of(Optional.of(SerialHistory.text(found.record()))));
                            case ReadOutcome.Missing _ -> applied(sent, List.of(Optional.empty()));
                            case ReadOutcome.NotServed failure -> requireFaults(sent.faultFree(), failure);
                        }
                    });
        } else if (form == 2) {
            execute(worker, sent, call.atomicCommand());
        } else {
            var write = new WriteRequest(
                    call.commands(),
                    form == 0 && !call.puts().isEmpty()
                            ? Optional.of(SerialHistory.idempotencyKey(call))
                            : Optional.empty());
            request(
                    worker,
                    new ClientRequest.Write(write),
                    reply -> written(sent, write, ((ClientReply.Written) reply).outcome()));
        }
    }

    private void execute(SimulatedWorker worker, Sent sent, AtomicCommand command) {
        ClientRequest request = run(command, sent.call().writes());
        request(worker, request, reply -> executed(sent, ((ClientReply.Executed) reply).outcome()));
    }

    /** A long request does not lock the keys that it only reads, so one with both would be serialized before its commit. */
    private boolean mayBeLong(TransactionCall call) {
        return cluster.has(Feature.LONG_REQUESTS)
                && !LongKeys.isLong(call.keys().getFirst())
                && call.keys().stream().map(partitioning::of).distinct().count() == 1
                && (!call.writes() || (call.deletes().isEmpty() && call.puts().containsAll(call.keys())));
    }

    private ClientRequest run(AtomicCommand atomicCommand, boolean writes) {
        List<Integer> used = DeclaredKeys.of(LeaderCommands.ENGINE, atomicCommand, Database.SHARDED).stream()
                .map(partitioning::of)
                .distinct()
                .toList();
        var run = new RedisBatch(
                used.getFirst(), partitioning.partitions(), Database.SHARDED, 1 << 20, writes, List.of(atomicCommand));
        return new ClientRequest.Redis(used.size() > 1 ? run.acrossPartitions() : run);
    }

    private void written(Sent sent, WriteRequest request, Outcome outcome) {
        switch (outcome) {
            case Outcome.Applied applied ->
                applied(
                        sent,
                        ItemResultsV1.of(request, applied).stream()
                                .map(item -> item.found().map(SerialHistory::text))
                                .toList());
            case Outcome.ConditionFailed _ -> conditionFailed(sent);
            case Outcome.NotApplied(Problem problem, String _)
            when sent.attempt() == 1 -> {
                boolean isBackpressure = cluster.isBackpressure(outcome, time.nanos() - TIMEOUT_NANOS);
                requireFaults(sent.faultFree() && !isBackpressure && problem != Problem.IDEMPOTENCY_FULL, outcome);
                rejected.add(sent.call());
            }
            case Outcome.NotApplied _, Outcome.Unknown _ -> {
                requireFaults(sent.faultFree(), outcome);
                if (request.name().isPresent() && sent.attempt() < MAX_ATTEMPTS) {
                    soon(worker -> send(worker, new Sent(sent.call(), sent.start(), sent.attempt() + 1, false)));
                }
            }
        }
    }

    private void executed(Sent sent, RedisOutcome outcome) {
        Reply reply = outcome instanceof RedisOutcome.Done done ? done.replies().getFirst() : Reply.NULL;
        if (reply instanceof Reply.Array(List<Reply> replies)) {
            applied(
                    sent,
                    replies.stream()
                            .map(each -> each instanceof Reply.Bulk(Bytes value)
                                    ? Optional.of(value.toString())
                                    : Optional.<String>empty())
                            .toList());
        } else if (reply instanceof Reply.NullArray) {
            conditionFailed(sent);
        } else {
            requireFaults(sent.faultFree(), outcome);
            if (!(outcome instanceof RedisOutcome.Unknown)) {
                rejected.add(sent.call());
            }
        }
    }

    private void applied(Sent sent, List<Optional<String>> results) {
        TransactionCall call = sent.call();
        List<Map<Bytes, String>> candidates = history.statesFrom(sent.start());
        if (!call.puts().isEmpty() && !history.wasRepeated(call)) {
            candidates = history.executionOf(call.token()).map(SerialHistory.Execution::before).stream()
                    .toList();
            restored.acknowledged(call);
        }
        List<Optional<String>> read = results.subList(0, call.reads().size());
        if (candidates.stream()
                .noneMatch(state -> call.reads().stream()
                        .map(key -> Optional.ofNullable(state.get(key)))
                        .toList()
                        .equals(read))) {
            throw SerialHistory.violation("%s read %s, but could only have seen %s".formatted(call, read, candidates));
        }
    }

    private void conditionFailed(Sent sent) {
        if (history.statesFrom(sent.start()).stream()
                .noneMatch(state -> state.containsKey(sent.call().absent().getFirst()))) {
            throw SerialHistory.violation("the condition of " + sent.call() + " failed although it held all the time");
        }
        if (sent.attempt() == 1) {
            rejected.add(sent.call());
        }
    }

    /** Changes collections and keys with a TTL, which the checks of the log and of its pages cover. */
    private void changeOtherKeys(SimulatedWorker worker) {
        List<Arguments> commands = new ArrayList<>();
        for (int left = 2; left > 0; left--) {
            Bytes key = Bytes.utf8("ledger-" + time.random.nextInt(4));
            commands.add(
                    switch (time.random.nextInt(6)) {
                        case 0 -> TransactionCall.command("DEL", key);
                        case 1 ->
                            TransactionCall.command(
                                    "PEXPIRE", key, Bytes.utf8(Integer.toString(time.random.nextInt(1, 200))));
                        case 2 -> TransactionCall.command("LPOP", key);
                        default ->
                            TransactionCall.command(
                                    "RPUSH", key, Bytes.utf8("x".repeat(cluster.has(Feature.COLLECTIONS) ? 1_500 : 1)));
                    });
        }
        request(worker, run(AtomicCommand.transaction(commands, Map.of()), true), _ -> {});
    }

    private void list(SimulatedWorker worker, boolean faultFree) {
        int start = history.now();
        long processEpoch = worker.processEpoch();
        var host = new AtomicPage.Host() {
            @Override
            public void send(ClientRequest request, Consumer<ClientReply> callback) {
                time.after(1, () -> {
                    if (!isAbandoned()) {
                        request(worker, request, callback);
                    }
                });
            }

            @Override
            public long nanos() {
                return time.nanos();
            }

            @Override
            public void later(Runnable step) {
                time.within(BURST_MICROS, 2 * BURST_MICROS, step);
            }

            @Override
            public boolean isAbandoned() {
                return worker.processEpoch() != processEpoch;
            }
        };
        Supplier<MergedScan> scans =
                () -> new MergedScan(partitioning, TransactionCall.PREFIX, Bytes.EMPTY, 100, ScanDetail.VALUES);
        new AtomicPage(
                        host,
                        partitioning,
                        TransactionCall.PREFIX,
                        scans,
                        scan -> scan.failure()
                                .ifPresentOrElse(
                                        failure -> requireFaults(faultFree, failure),
                                        () -> listed(scan.records(), start)))
                .start(TIMEOUT_NANOS);
    }

    /** Single-key writes are not paused, so a page is no snapshot. It must not show a key from before a call that it shows. */
    private void listed(List<KeyedRecord> records, int start) {
        cluster.coverage.record(Coverage.RareEvent.PAGE_LISTED);
        Map<Bytes, String> page = new TreeMap<>();
        records.forEach(each -> page.put(each.key(), SerialHistory.text(each.record())));
        for (Bytes key : TransactionCall.KEYS) {
            int earliest = page.values().stream()
                    .flatMap(token -> history.executionOf(token).stream())
                    .filter(shown -> shown.call().changes(key) && !history.wasRepeated(shown.call()))
                    .mapToInt(SerialHistory.Execution::after)
                    .reduce(start, Math::max);
            if (history.statesFrom(earliest).stream()
                    .noneMatch(state -> Objects.equals(state.get(key), page.get(key)))) {
                throw new Violation(
                        Invariant.NO_HALF_TRANSACTION, "%s is outdated in the page %s".formatted(key, page));
            }
        }
    }

    private static void requireFaults(boolean faultFree, Object response) {
        Violation.requireFaults(faultFree, "a call of a transaction client", response);
    }

    /** Checks at the end of a run that no key is locked, and exactly the committed calls took effect. */
    @Override
    public void check() {
        for (int partition = 0; partition < partitioning.partitions(); partition++) {
            Optional<Record> open = steps.rows(partition).findFirst();
            if (open.isPresent()) {
                throw new Violation(
                        Invariant.TRANSACTIONS_END,
                        "partition %d keeps %s".formatted(partition, StepChecks.content(open.get())));
            }
        }
        history.checkApplied();
        for (TransactionCall call : rejected) {
            if (history.executionOf(call.token()).isPresent()) {
                throw new Violation(Invariant.REFUSED_IS_NOT_APPLIED, "rejected, but committed: " + call);
            }
        }
    }
}
