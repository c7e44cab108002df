package io.quorate.simulation.client;

import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.ItemResult;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.WriteRequest;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Space;
import io.quorate.core.wire.ItemResultsV1;
import io.quorate.simulation.check.CommittedLog;
import io.quorate.simulation.check.DurabilityCheck;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.Coverage;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Checks the responses that clients receive against the committed log. */
public final class ResponseChecks {
    private final SimulatedCluster cluster;
    private final ReplicaChecks invariants;
    private final DurabilityCheck durability;
    private final List<PendingCall> rejected = new ArrayList<>();

    public ResponseChecks(SimulatedCluster cluster, ReplicaChecks invariants, DurabilityCheck durability) {
        this.cluster = cluster;
        this.invariants = invariants;
        this.durability = durability;
    }

    public void written(PendingCall call, Outcome outcome) {
        switch (outcome) {
            case Outcome.Applied applied -> applied(call, applied);
            case Outcome.ConditionFailed failed -> conditionFailed(call, failed);
            case Outcome.NotApplied rejection -> notApplied(call, rejection);
            case Outcome.Unknown unknown
            when unknown.forgotten() -> cluster.coverage.record(Coverage.RareEvent.OUTCOME_DISCARDED);
            case Outcome.Unknown _ -> {
                cluster.coverage.record(Coverage.RareEvent.OUTCOME_UNKNOWN);
                Violation.requireFaults(call.faultFree(), call, outcome);
            }
        }
    }

    private void notApplied(PendingCall call, Outcome.NotApplied rejection) {
        cluster.coverage.record(
                switch (rejection.problem()) {
                    case DISK_FULL -> Coverage.RareEvent.REJECTED_DISK_FULL;
                    case IDEMPOTENCY_FULL -> Coverage.RareEvent.IDEMPOTENCY_FULL;
                    case SESSION_ENDED -> Coverage.RareEvent.SESSION_ENDED;
                    default -> Coverage.RareEvent.WRITE_REJECTED;
                });
        if (call.attempt() == 1) {
            rejected.add(call);
        }

        if (!cluster.isBackpressure(rejection, call.sentNanos())
                && !cluster.longLockWaits.explain(call.requestId(), rejection.problem())
                && rejection.problem() != Problem.IDEMPOTENCY_FULL
                && rejection.problem() != Problem.SESSION_ENDED) {
            Violation.requireFaults(call.faultFree(), call, rejection);
        }
    }

    private void applied(PendingCall call, Outcome.Applied applied) {
        CommittedLog log = invariants.committed(call.partition());
        long index = applied.revision().index();
        Optional<Entry> entry =
                log.at(index).filter(found -> found.term() == applied.revision().term());
        List<ItemResult> items = items(call, applied);
        for (int i = 0; i < items.size(); i++) {
            Command command = call.commands().get(i);
            Optional<Record> before = log.visible(command.key(), index - 1, log.logTime(index));
            Optional<Record> shown = entry.flatMap(found -> before.map(found.clockOffset()::toWallTime));
            if (entry.filter(found -> ExpectedEffects.isInEntry(found, call, command, applied, before))
                    .isEmpty()) {
                throw new Violation(
                        Invariant.ACKNOWLEDGED_IS_COMMITTED,
                        "%s was acknowledged as %s with previous record %s, but the committed entry is %s"
                                .formatted(call, applied, before, entry));
            }
            if (command instanceof Command.Clear) {
                cluster.coverage.record(Coverage.RareEvent.PARTITION_CLEARED);
            } else if (before.isPresent() != items.get(i).existed()
                    || !returnsPreviousValue(command, items.get(i), shown)
                    || !ExpectedEffects.holds(command, shown)) {
                throw new Violation(
                        Invariant.CONDITIONS_FOLLOW_THE_LOG,
                        "%s returned %s, but the previous record was %s".formatted(call, applied, before));
            }
        }
        durability.acknowledged(call.partition(), LogPosition.of(applied.revision()));
        if (call.write().filter(write -> write.acks() == WriteRequest.ALL).isPresent()
                && applied.acks() < applied.replicas()) {
            cluster.coverage.record(Coverage.RareEvent.TOO_FEW_ACKS);
            if (!isReplaced(call.partition(), applied.revision().term())) {
                Violation.requireFaults(call.faultFree(), call, applied);
            }
        }
        if (applied.explanation().isPresent()) {
            cluster.coverage.record(Coverage.RareEvent.WRITE_EXPLAINED);
        }
    }

    /** During a leadership transfer, the old leader responds with the acknowledgements it has, even without faults. */
    private boolean isReplaced(int partition, long term) {
        return cluster.workers.stream()
                .flatMap(worker -> worker.inspect(partition).stream())
                .anyMatch(replica -> replica.term() > term);
    }

    static List<ItemResult> items(PendingCall call, Outcome.Applied applied) {
        return ItemResultsV1.of(call.write().orElseThrow(), applied);
    }

    /** Assumes that no other command of the write touches the same key. */
    private static boolean returnsPreviousValue(Command command, ItemResult item, Optional<Record> before) {
        return item.found().equals(command instanceof Command.Get ? before : Optional.empty());
    }

    private void conditionFailed(PendingCall call, Outcome.ConditionFailed failed) {
        cluster.coverage.record(Coverage.RareEvent.CONDITION_FAILED);
        CommittedLog log = invariants.committed(call.partition());
        Revision current = failed.current();
        Command command = call.commands().get(failed.item());
        long acknowledged =
                command.key().equals(call.key()) ? call.acknowledged().index() : 0;
        boolean correct;
        if (current.equals(Revision.NONE)) {
            correct = !ExpectedEffects.holds(command, Optional.empty()) && log.wasAbsent(command.key(), acknowledged);
        } else {
            Optional<Record> stored = log.state(Space.KEYS, command.key(), current.index());
            correct = stored.filter(record -> record.revision().equals(current)).isPresent()
                    && (mayDependOnOffset(command) || failsInWallTime(command, stored, log, current.index()))
                    && current.index() >= acknowledged;
        }
        if (!correct) {
            throw new Violation(
                    Invariant.CONDITIONS_FOLLOW_THE_LOG,
                    "%s returned %s, which contradicts the committed log".formatted(call, failed));
        }
    }

    /** Failovers alone can move log time away from the wall clock, so any offset since the record's entry may apply. */
    private static boolean failsInWallTime(Command command, Optional<Record> stored, CommittedLog log, long from) {
        return LongStream.rangeClosed(from, log.last())
                .mapToObj(log::at)
                .flatMap(Optional::stream)
                .anyMatch(entry -> !ExpectedEffects.holds(command, stored.map(entry.clockOffset()::toWallTime)));
    }

    /** A rejected write is not logged, so the clock offset used to compare its time is unknown. */
    private boolean mayDependOnOffset(Command command) {
        return command instanceof Command.Replicate && cluster.time.lastClockStepNanos() > 0;
    }

    public void read(PendingCall call, ReadOutcome outcome) {
        switch (outcome) {
            case ReadOutcome.Found found -> read(call, Optional.of(found.record()), found.served());
            case ReadOutcome.Missing missing -> read(call, Optional.empty(), missing.served());
            case ReadOutcome.NotServed rejection -> {
                if (!call.local() && !cluster.longLockWaits.explain(call.requestId(), rejection.problem())) {
                    Violation.requireFaults(call.faultFree(), call, rejection);
                }
            }
        }
    }

    private void read(PendingCall call, Optional<Record> record, ReadOutcome.Served served) {
        CommittedLog log = invariants.committed(call.partition());
        long applied = served.applied().index();
        if (!invariants.matchesStored(call.partition(), applied, log.visible(call.key(), applied), record)) {
            throw new Violation(
                    Invariant.STATE_FOLLOWS_FROM_LOG,
                    "%s saw %s at %s, but the log implies %s"
                            .formatted(call, record, served, log.visible(call.key(), applied)));
        }
        if (served.consistency() == Consistency.LINEARIZABLE) {
            checkFreshness(call, call.establishedTerm(), call.acknowledged().index(), served.applied(), served);
        }
    }

    /** Checks that a linearizable call has seen the term that had served, and the index that was acknowledged, at its start. */
    static void checkFreshness(Object call, long term, long index, Revision applied, Object served) {
        if (applied.term() < term) {
            throw new Violation(
                    Invariant.READ_UNDER_LEASE,
                    "%s was served by %s after a leader of term %d had started serving".formatted(call, served, term));
        }
        if (applied.index() < index) {
            throw new Violation(
                    Invariant.READ_IS_FRESH,
                    "%s was served by %s after entry %d was acknowledged".formatted(call, served, index));
        }
    }

    /** Checks at the end of a run that no write reported as not applied is in the committed log. */
    public void checkRejected() {
        for (PendingCall call : rejected) {
            CommittedLog log = invariants.committed(call.partition());
            if (ExpectedEffects.isInLog(log, call)) {
                throw new Violation(Invariant.REFUSED_IS_NOT_APPLIED, "rejected, but committed: " + call);
            }
        }
    }
}
