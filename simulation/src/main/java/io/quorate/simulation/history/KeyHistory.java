package io.quorate.simulation.history;

import io.quorate.api.Revision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The operations of one key, preprocessed for the search.
 *
 * <p>Without {@link Call.Add}, a value stored by only one write identifies that write, so a read that returns the value
 * and its revision reveals the write's revision. Writes with known revisions have only one possible order, which keeps
 * the search short.
 *
 * <p>A write with an unknown outcome can matter even if its value was never read: it may create the key, overwrite a
 * value or make a condition fail. Such writes are interchangeable, so all of them get the value of the first. Their
 * steps are then equal, and the search tries writes with equal steps only in start order.
 */
final class KeyHistory {
    /** Operations that every linearization contains, sorted by start time. */
    final List<Operation> completed;

    /** Writes that a linearization may contain, sorted by start time. */
    final List<Operation> optional;

    private final Map<Operation, Step> steps = new HashMap<>();

    KeyHistory(List<Operation> operations) {
        Comparator<Operation> byStart =
                Comparator.comparingLong(Operation::startNanos).thenComparingLong(Operation::id);
        this.completed = operations.stream()
                .filter(Operation::isCompleted)
                .sorted(byStart)
                .toList();
        this.optional = operations.stream()
                .filter(Operation::isIndeterminateWrite)
                .sorted(byStart)
                .toList();
        prepare();
    }

    Step step(Operation operation) {
        Step step = steps.get(operation);
        if (step == null) {
            throw new IllegalArgumentException("not in this history: " + operation.line());
        }
        return step;
    }

    /** Returns, for each optional write, the previous write with an equal step, or -1. */
    int[] previousEquivalent() {
        Map<Step, Integer> last = new HashMap<>();
        int[] previous = new int[optional.size()];
        for (int each = 0; each < previous.length; each++) {
            Integer before = last.put(step(optional.get(each)), each);
            previous[each] = before == null ? -1 : before;
        }
        return previous;
    }

    /** Returns, for each of the operations, the completed write with the next lower known revision, or -1. */
    int[] older(List<Operation> operations) {
        TreeMap<Revision, Integer> writers = new TreeMap<>();
        for (int each = 0; each < completed.size(); each++) {
            int writer = each;
            step(completed.get(each)).revision().ifPresent(revision -> writers.put(revision, writer));
        }
        return operations.stream()
                .mapToInt(operation -> step(operation)
                        .revision()
                        .map(writers::lowerEntry)
                        .map(Map.Entry::getValue)
                        .orElse(-1))
                .toArray();
    }

    private void prepare() {
        List<Operation> all = new ArrayList<>(completed);
        all.addAll(optional);
        boolean valuesIdentifyWrites = all.stream().noneMatch(operation -> operation.call() instanceof Call.Add);
        Map<String, Revision> revealed = valuesIdentifyWrites ? revealed(all) : Map.of();
        Set<String> read = new HashSet<>();
        for (Operation operation : completed) {
            if (operation.result() instanceof Result.ReadValue seen) {
                seen.value().ifPresent(read::add);
            }
        }
        Optional<String> unread = valuesIdentifyWrites
                ? optional.stream()
                        .flatMap(operation -> valueOf(operation.call()).stream())
                        .filter(value -> !read.contains(value))
                        .findFirst()
                : Optional.empty();
        for (Operation operation : all) {
            steps.put(operation, step(operation, revealed, read, unread));
        }
    }

    private static Step step(
            Operation operation, Map<String, Revision> revealed, Set<String> read, Optional<String> unread) {
        Optional<Revision> own =
                operation.result() instanceof Result.Applied applied ? applied.revision() : Optional.empty();
        Optional<String> value = valueOf(operation.call());
        Optional<Revision> revision = operation.result() instanceof Result.ConditionFailed
                ? Optional.empty()
                : own.or(() -> value.map(revealed::get));
        boolean neverRead = operation.isIndeterminateWrite()
                && value.filter(put -> !read.contains(put)).isPresent();
        Call call = neverRead
                ? unread.map(put -> storing(operation.call(), put)).orElse(operation.call())
                : operation.call();
        return new Step(call, operation.result(), revision);
    }

    /** Returns the revisions that reads reveal for values stored by only one write. */
    private static Map<String, Revision> revealed(List<Operation> operations) {
        Map<String, Integer> writers = new HashMap<>();
        for (Operation operation : operations) {
            if (!(operation.result() instanceof Result.ConditionFailed)) {
                valueOf(operation.call()).ifPresent(value -> writers.merge(value, 1, Integer::sum));
            }
        }
        Map<String, Revision> revealed = new HashMap<>();
        for (Operation operation : operations) {
            if (operation.result() instanceof Result.ReadValue seen
                    && seen.revision().isPresent()) {
                String value = seen.value().orElse("");
                if (writers.getOrDefault(value, 0) == 1) {
                    revealed.putIfAbsent(value, seen.revision().get());
                }
            }
        }
        return revealed;
    }

    private static Optional<String> valueOf(Call call) {
        return switch (call) {
            case Call.Put(String value) -> Optional.of(value);
            case Call.PutIf(Version _, String value) -> Optional.of(value);
            case Call.Read _, Call.Delete _, Call.DeleteIf _, Call.Add _ -> Optional.empty();
        };
    }

    private static Call storing(Call call, String value) {
        return switch (call) {
            case Call.Put _ -> new Call.Put(value);
            case Call.PutIf(Version expected, String _) -> new Call.PutIf(expected, value);
            case Call.Read _, Call.Delete _, Call.DeleteIf _, Call.Add _ -> call;
        };
    }
}
