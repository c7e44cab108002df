package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Condition;
import io.quorate.api.Lifetime;
import io.quorate.api.Outcome;
import io.quorate.api.Partitioning;
import io.quorate.api.ReadOutcome;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.api.WriteRequest;
import io.quorate.simulation.history.Call;
import io.quorate.simulation.history.History;
import io.quorate.simulation.history.LinearizabilityChecker;
import io.quorate.simulation.history.Operation;
import io.quorate.simulation.history.Result;
import io.quorate.simulation.history.Verdict;
import io.quorate.simulation.history.Version;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Records the history of calls for the linearizability check, using only what clients can observe. */
public final class CallRecorder {
    private static final LinearizabilityChecker CHECKER = new LinearizabilityChecker(200_000);

    private final Partitioning partitioning;
    private final List<Operation> operations = new ArrayList<>();
    private final Set<String> excluded = new HashSet<>();

    public CallRecorder(Partitioning partitioning) {
        this.partitioning = partitioning;
    }

    /** Records each command of a write as a separate, concurrent operation. */
    public void written(PendingCall pending, Outcome outcome, long nowNanos) {
        for (int item = 0; item < pending.commands().size(); item++) {
            if (pending.commands().get(item) instanceof Command.Clear) {
                cleared(pending, outcome, nowNanos);
            } else {
                add(pending, item, result(pending, outcome, item), nowNanos);
            }
        }
    }

    /** Records a clear as a delete of every key of the partition, without reporting whether the key existed. */
    private void cleared(PendingCall pending, Outcome outcome, long endNanos) {
        Result result = switch (outcome) {
            case Outcome.Applied done ->
                new Result.Applied(Optional.of(done.revision()), Optional.empty(), Optional.empty());
            case Outcome.ConditionFailed _, Outcome.NotApplied _ -> new Result.NotApplied();
            case Outcome.Unknown _ -> new Result.Unknown();
        };
        int[] item = {0};
        Workload.keys()
                .filter(key -> partitioning.of(key) == pending.partition())
                .forEach(key -> add(pending, item[0]++, key, new Call.Delete(), result, endNanos));
    }

    private static Result result(PendingCall pending, Outcome outcome, int item) {
        return switch (outcome) {
            case Outcome.Applied done
            when pending.commands().get(item) instanceof Command.Get ->
                readValue(ResponseChecks.items(pending, done).get(item).found());
            case Outcome.Applied done ->
                new Result.Applied(
                        Optional.of(done.revision()),
                        Optional.of(
                                ResponseChecks.items(pending, done).get(item).existed()),
                        pending.isAtomic()
                                ? Optional.empty()
                                : done.result().map(text -> Long.parseLong(text.toString())));
            case Outcome.ConditionFailed failed
            when failed.item() == item -> new Result.ConditionFailed(version(failed.current()));
            case Outcome.ConditionFailed _, Outcome.NotApplied _ -> new Result.NotApplied();
            case Outcome.Unknown _ -> new Result.Unknown();
        };
    }

    public void read(PendingCall pending, ReadOutcome outcome, long nowNanos) {
        if (pending.isLinearizableRead() && !(outcome instanceof ReadOutcome.NotServed)) {
            Optional<Record> record =
                    outcome instanceof ReadOutcome.Found found ? Optional.of(found.record()) : Optional.empty();
            add(pending, 0, pending.key(), new Call.Read(), readValue(record), nowNanos);
        }
    }

    private static Result readValue(Optional<Record> found) {
        return new Result.ReadValue(found.map(record -> text(record.value())), found.map(Record::revision));
    }

    void recordPending(PendingCall pending) {
        written(pending, new Outcome.Unknown("no response"), Operation.NEVER);
    }

    /** Skips a read that returned no result. */
    private void add(PendingCall pending, int item, Result result, long endNanos) {
        Command command = pending.commands().get(item);
        if (command instanceof Command.Get && !(result instanceof Result.ReadValue)) {
            return;
        }
        add(pending, item, command.key(), call(command), result, endNanos);
    }

    private void add(PendingCall pending, int item, Bytes key, Call call, Result result, long endNanos) {
        if (!excluded.contains(key.toString())) {
            operations.add(new Operation(
                    pending.requestId() * WriteRequest.MAX_COMMANDS + item,
                    pending.worker().id,
                    key.toString(),
                    call,
                    pending.startNanos(),
                    endNanos,
                    result));
        }
    }

    /** Keys with conditions or TTLs that a history cannot express are checked only against the log. */
    private Call call(Command command) {
        return switch (command) {
            case Command.Put put
            when put.lifetime().equals(Lifetime.FOREVER) ->
                switch (put.condition()) {
                    case Condition.Always _ -> new Call.Put(text(put.value()));
                    case Condition.Absent _ -> new Call.PutIf(new Version.Absent(), text(put.value()));
                    case Condition.AnyOf(List<Revision> revisions) ->
                        new Call.PutIf(new Version.At(revisions.getFirst()), text(put.value()));
                    case Condition.Exists _, Condition.NoneOf _ -> excluded(command);
                };
            case Command.Delete delete ->
                switch (delete.condition()) {
                    case Condition.Always _ -> new Call.Delete();
                    case Condition.Absent _ -> new Call.DeleteIf(new Version.Absent());
                    case Condition.AnyOf(List<Revision> revisions) ->
                        new Call.DeleteIf(new Version.At(revisions.getFirst()));
                    case Condition.Exists _, Condition.NoneOf _ -> excluded(command);
                };
            case Command.Add add -> new Call.Add(add.amount());
            case Command.Get _ -> new Call.Read();
            case Command.Put _, Command.Retime _, Command.Replicate _ -> excluded(command);
            case Command.OpenSession _, Command.Clear _ -> excluded(command);
        };
    }

    private Call excluded(Command command) {
        excluded.add(command.key().toString());
        return new Call.Read();
    }

    private static Version version(Revision revision) {
        return revision.equals(Revision.NONE) ? new Version.Absent() : new Version.At(revision);
    }

    private static String text(Value value) {
        return value.bytes().toString();
    }

    /** Excludes a key from the linearizability check. */
    void exclude(Bytes key) {
        excluded.add(key.toString());
    }

    public void check() {
        History history = new History(operations.stream()
                .filter(operation -> !excluded.contains(operation.key()))
                .toList());
        if (CHECKER.check(history) instanceof Verdict.NotLinearizable violation) {
            throw new Violation(Invariant.LINEARIZABLE, String.join("; ", violation.explanation()));
        }
    }
}
