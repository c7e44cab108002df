package io.quorate.core.replica.evaluation;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.ItemResult;
import io.quorate.api.Outcome;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.core.collection.StoredCollection;
import io.quorate.core.log.Change;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The all-or-nothing result of a write's commands. Each command sees the effects of the previous ones. */
public sealed interface AtomicEvaluation {
    /**
     * All commands succeed.
     *
     * @param changes one per changed key
     * @param items one per command
     */
    record Accepted(List<Change> changes, List<ItemResult> items) implements AtomicEvaluation {}

    /** One command is rejected, so none takes effect. */
    record Rejected(Outcome outcome) implements AtomicEvaluation {}

    /** @param recordOf returns a key's record; empty if it is missing or expired */
    static AtomicEvaluation of(
            List<Command> commands,
            Function<Bytes, Evaluation> evaluationOf,
            Function<Bytes, Optional<Record>> recordOf) {
        Map<Bytes, Optional<Record>> after = new LinkedHashMap<>();
        List<ItemResult> items = new ArrayList<>();
        for (Command command : commands) {
            Bytes key = command.key();
            Evaluation evaluation = evaluationOf.apply(key);
            Optional<Record> current = after.containsKey(key) ? after.get(key) : recordOf.apply(key);
            switch (evaluation.of(command, current)) {
                case Evaluation.Result.Store(Record record, Optional<Bytes> result) -> {
                    after.put(key, Optional.of(record));
                    items.add(new ItemResult(current.isPresent(), result));
                }
                case Evaluation.Result.Remove _ -> {
                    after.put(key, Optional.empty());
                    items.add(new ItemResult(current.isPresent(), Optional.empty()));
                }
                case Evaluation.Result.Read _ ->
                    items.add(ItemResult.of(
                            current.map(StoredCollection::summarize).map(evaluation::toWallTime)));
                case Evaluation.Result.Reject(Outcome outcome) -> {
                    return new Rejected(numbered(outcome, items.size()));
                }
            }
        }
        List<Change> changes = new ArrayList<>();
        after.forEach((key, record) -> changes.add(
                record.<Change>map(found -> new Change.Put(key, found)).orElseGet(() -> new Change.Delete(key))));
        return new Accepted(changes, items);
    }

    private static Outcome numbered(Outcome outcome, int item) {
        return switch (outcome) {
            case Outcome.ConditionFailed failed -> new Outcome.ConditionFailed(failed.current(), item);
            case Outcome.NotApplied(Problem problem, String detail)
            when item > 0 -> new Outcome.NotApplied(problem, "item " + item + ": " + detail);
            default -> outcome;
        };
    }
}
