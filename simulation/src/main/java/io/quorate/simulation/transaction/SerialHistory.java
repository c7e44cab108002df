package io.quorate.simulation.transaction;

import io.quorate.api.Bytes;
import io.quorate.api.IdempotencyKey;
import io.quorate.api.Partitioning;
import io.quorate.api.Record;
import io.quorate.core.log.Change;
import io.quorate.core.log.Entry;
import io.quorate.core.log.KeyRanges;
import io.quorate.core.log.SystemKeys;
import io.quorate.core.transaction.TransactionRecord;
import io.quorate.core.wire.TransactionCodecV1;
import io.quorate.simulation.check.CommittedLog;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs the calls one at a time, in the order in which they commit in all partitions. A transaction commits with the
 * entry in its coordinator. If every response agrees with this execution, the history is strictly serializable, because
 * each call commits between its request and its response.
 */
final class SerialHistory {
    /**
     * @param before the values, by key
     * @param after the number of the resulting state
     */
    record Execution(TransactionCall call, Map<Bytes, String> before, int after) {}

    /** The value that a call has stored under a key. */
    record Version(Bytes key, String token) {}

    private final SimulatedCluster cluster;
    private final ReplicaChecks invariants;
    private final Partitioning partitioning;
    private final Map<String, TransactionCall> sent = new HashMap<>();
    private final Map<String, Execution> executions = new LinkedHashMap<>();
    private final Map<Version, Long> loggedAt = new HashMap<>();
    private final List<Map<Bytes, String>> states = new ArrayList<>(List.of(Map.of()));

    /** The calls that ran again because a clock step had expired their idempotency keys. */
    private final Set<String> repeated = new HashSet<>();

    /** The long requests that have been executed, once for each of their changes that is still staged. */
    private final List<TransactionCall> decided = new ArrayList<>();

    SerialHistory(SimulatedCluster cluster, ReplicaChecks invariants) {
        this.cluster = cluster;
        this.invariants = invariants;
        this.partitioning = cluster.topology.partitioning();
    }

    void sent(TransactionCall call) {
        sent.put(call.token(), call);
    }

    static IdempotencyKey idempotencyKey(TransactionCall call) {
        return IdempotencyKey.of(call.keys().getFirst(), call.token(), Bytes.utf8(call.token()));
    }

    /** Returns the number of the current state. */
    int now() {
        return states.size() - 1;
    }

    List<Map<Bytes, String>> statesFrom(int first) {
        return states.subList(first, states.size());
    }

    Optional<Execution> executionOf(String token) {
        return Optional.ofNullable(executions.get(token));
    }

    List<Execution> executions() {
        return executions.values().stream()
                .filter(each -> !wasRepeated(each.call()))
                .toList();
    }

    boolean wasRepeated(TransactionCall call) {
        return repeated.contains(call.token());
    }

    /** Whether the log of the key's partition has the version up to that index. */
    boolean isLogged(Version version, long index) {
        return loggedAt.getOrDefault(version, Long.MAX_VALUE) <= index;
    }

    static String text(Record record) {
        return record.value().bytes().toString();
    }

    /** Returns the calls that the entry commits. */
    List<TransactionCall> committed(Entry entry, int partition) {
        List<TransactionCall> calls = entry.changes().stream()
                .flatMap(change -> callsOf(entry, change))
                .filter(call -> !decided.remove(call))
                .distinct()
                .toList();
        List<TransactionCall> pending = new ArrayList<>(calls);
        for (Change change : entry.changes()) {
            callsOf(entry, change).filter(pending::remove).forEach(call -> execute(call, partition));
            switch (change) {
                case Change.Put(Bytes key, Record record)
                when key.startsWith(TransactionCall.PREFIX) -> logged(entry, key, record);
                case Change.Delete(Bytes key)
                when pending.stream().noneMatch(call -> call.deletes().contains(key)) -> remove(key::equals);
                case Change.Clear(KeyRanges keys) ->
                    remove(key -> keys.contains(key) && partitioning.of(key) == partition);
                default -> {}
            }
        }
        executeStaged(entry, partition);
        return calls;
    }

    /** A long request commits with the entry that decides it, even if its keys are in a later part. */
    private void executeStaged(Entry entry, int partition) {
        CommittedLog log = invariants.committed(partition);
        if (log.staged(entry.index()).isDecided()
                && !log.staged(entry.index() - 1).isDecided()) {
            log.stagedChanges(entry.index())
                    .flatMap(change -> change instanceof Change.Put put
                            ? Stream.ofNullable(sent.get(text(put.record())))
                            : Stream.empty())
                    .forEach(call -> {
                        if (!executions.containsKey(call.token())) {
                            execute(call, partition);
                        }
                        decided.add(call);
                    });
        }
    }

    private Stream<TransactionCall> callsOf(Entry entry, Change change) {
        return switch (change) {
            case Change.Put(Bytes _, Record record)
            when record.revision().index() == entry.index() -> Stream.ofNullable(sent.get(text(record)));
            case Change.PutSystem(Bytes id, Record row)
            when SystemKeys.isTransactionId(id)
                    && !row.value().bytes().isEmpty()
                    && TransactionCodecV1.decode(row.value().bytes()) instanceof TransactionRecord.Decision decision ->
                decision.changes().values().stream()
                        .flatMap(part -> part.changes().stream().flatMap(each -> callsOf(part, each)));
            default -> Stream.empty();
        };
    }

    private void execute(TransactionCall call, int coordinator) {
        Map<Bytes, String> state = new TreeMap<>(states.getLast());
        if (executions.put(call.token(), new Execution(call, states.getLast(), states.size())) != null) {
            if (!invariants
                    .committed(coordinator)
                    .wasReexecuted(idempotencyKey(call).id())) {
                throw new Violation(
                        Invariant.REPEATED_IS_DONE_ONCE,
                        "partition %d: %s is committed twice".formatted(coordinator, call));
            }
            repeated.add(call.token());
        }
        if (call.absent().stream().anyMatch(state::containsKey)) {
            throw violation(call + " is committed on " + state);
        }
        call.puts().forEach(key -> state.put(key, call.token()));
        call.deletes().forEach(state::remove);
        states.add(state);
    }

    private void logged(Entry entry, Bytes key, Record record) {
        if (!text(record).equals(states.getLast().get(key))) {
            throw violation(
                    "entry %d sets %s to %s after %s".formatted(entry.index(), key, text(record), states.getLast()));
        }
        if (loggedAt.put(new Version(key, text(record)), entry.index()) != null && !repeated.contains(text(record))) {
            throw new Violation(
                    Invariant.REPEATED_IS_DONE_ONCE,
                    "partition %d: entry %d sets %s to %s again"
                            .formatted(partitioning.of(key), entry.index(), key, text(record)));
        }
        if (record.revision().term() < entry.term()) {
            cluster.coverage.record(Coverage.RareEvent.TRANSACTION_SURVIVED_FAILOVER);
        }
    }

    private void remove(Predicate<Bytes> isRemoved) {
        Map<Bytes, String> state = new TreeMap<>(states.getLast());
        if (state.keySet().removeIf(isRemoved)) {
            states.add(state);
        }
    }

    /** Checks at the end of a run that every committed change has reached its partition. */
    void checkApplied() {
        for (Execution each : executions.values()) {
            for (Bytes key : each.call().puts()) {
                if (!loggedAt.containsKey(new Version(key, each.call().token()))) {
                    throw violation("%s has committed, but never changed %s".formatted(each.call(), key));
                }
            }
        }
        for (Bytes key : TransactionCall.KEYS) {
            CommittedLog log = invariants.committed(partitioning.of(key));
            if (!log.visible(key, log.last())
                    .map(SerialHistory::text)
                    .equals(Optional.ofNullable(states.getLast().get(key)))) {
                throw violation(
                        "%s ends as %s, not as in %s".formatted(key, log.visible(key, log.last()), states.getLast()));
            }
        }
    }

    static Violation violation(String what) {
        return new Violation(Invariant.STRICTLY_SERIALIZABLE, what);
    }
}
