package io.quorate.search.aggregate;

import io.quorate.core.redis.CommandException;
import io.quorate.redis.expression.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Runs {@code GROUPBY}. It keeps the key and the accumulators of each group, and no rows. A row with an array belongs to one group
 * for each element.
 */
final class Grouping implements Stage {
    /** An estimate of the memory of a map entry with its lists, and of an empty accumulator. */
    private static final int OBJECT_BYTES = 160;

    private final int[] slots;
    private final List<Supplier<Accumulator>> reducers;
    private final Scope output;
    private final Budget budget;
    private final Map<List<Value>, List<Accumulator>> groups = new LinkedHashMap<>();

    /** @param output its first slots are those of the grouping properties, followed by those of the reducers */
    Grouping(int[] slots, List<Supplier<Accumulator>> reducers, Scope output, Budget budget) {
        this.slots = slots;
        this.reducers = reducers;
        this.output = output;
        this.budget = budget;
    }

    int size() {
        return groups.size();
    }

    @Override
    public boolean accept(Row row, Sink next) throws CommandException {
        expand(row, new Value[slots.length], 0);
        return true;
    }

    /** Adds the row to each group whose key starts with the first {@code length} values of {@code key}. */
    private void expand(Row row, Value[] key, int length) throws CommandException {
        if (length == key.length) {
            for (Accumulator accumulator : group(List.of(key))) {
                budget.keep(accumulator.add(row));
            }
            return;
        }
        List<Value> choices = Accumulator.elements(row.at(slots[length]));
        for (Value choice : choices.isEmpty() ? List.of(Value.NULL) : choices) {
            budget.checkTime();
            key[length] = choice;
            expand(row, key, length + 1);
        }
    }

    private List<Accumulator> group(List<Value> key) throws CommandException {
        List<Accumulator> group = groups.get(key);
        if (group == null) {
            budget.keep(new Value.Array(key).memoryBytes() + OBJECT_BYTES * (1L + reducers.size()));
            group = reducers.stream().map(Supplier::get).toList();
            groups.put(key, group);
        }
        return group;
    }

    @Override
    public void finish(Sink next) throws CommandException {
        for (Map.Entry<List<Value>, List<Accumulator>> group : groups.entrySet()) {
            Row row = output.newRow();
            int slot = 0;
            for (Value value : group.getKey()) {
                row.put(slot++, value);
            }
            for (Accumulator accumulator : group.getValue()) {
                row.put(slot++, accumulator.result());
            }
            if (!next.accept(row)) {
                return;
            }
        }
    }
}
