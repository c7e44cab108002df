package io.quorate.search.aggregate;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.redis.expression.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Binds steps to the properties that they name, and runs them. Each row is pushed through the stages until one drops it or keeps
 * it. When the input ends, the stages release what they have kept, from first to last.
 */
final class Pipeline {
    private final boolean countsAll;
    private final Budget budget;
    private final List<Stage> stages = new ArrayList<>();
    private final List<Reply> rows = new ArrayList<>();
    private long memoryBytes;

    /** The scope of the rows that leave the last stage. */
    private Scope scope;

    /** The number of rows before a final limit; null if that is the number of rows in the reply. */
    private @Nullable LongSupplier total;

    /** @param countsAll whether the input of a limit is read to its end, for an exact total */
    Pipeline(Scope documents, List<Step> steps, boolean countsAll, Budget budget) throws CommandException {
        this.countsAll = countsAll;
        this.budget = budget;
        this.scope = documents;
        for (Step step : steps) {
            stages.add(
                    switch (step) {
                        case Step.Apply apply -> projection(apply);
                        case Step.Filter filter -> selection(filter);
                        case Step.Group group -> grouping(group);
                        case Step.Arrange arrange -> arrangement(arrange);
                    });
        }
    }

    private Stage projection(Step.Apply step) throws CommandException {
        Scope.Formula formula = scope.bind(step.expression());
        int slot = scope.define(step.alias());
        Budget.Scratch scratch = budget.new Scratch();
        return (row, next) -> {
            Value value = formula.evaluate(row);
            scratch.use(value.memoryBytes());
            row.put(slot, value);
            return next.accept(row);
        };
    }

    private Stage selection(Step.Filter step) throws CommandException {
        Scope.Formula formula = scope.bind(step.condition());
        total = null;
        return (row, next) -> !formula.evaluate(row).isTrue() || next.accept(row);
    }

    private Stage grouping(Step.Group step) throws CommandException {
        Scope output = new Scope(null);
        int[] slots = new int[step.properties().size()];
        for (int index = 0; index < slots.length; index++) {
            slots[index] = scope.slot(step.properties().get(index), "No such property `%s`");
            defineOnce(output, step.properties().get(index));
        }
        List<Supplier<Accumulator>> reducers = new ArrayList<>();
        for (Reducer reducer : step.reducers()) {
            reducers.add(reducer.bind(scope));
            defineOnce(output, reducer.alias());
        }
        scope = output;
        Grouping grouping = new Grouping(slots, reducers, output, budget);
        total = grouping::size;
        return grouping;
    }

    private static void defineOnce(Scope output, Bytes name) throws CommandException {
        if (output.has(name)) {
            throw new CommandException("Property `" + name + "` specified more than once");
        }
        output.define(name);
    }

    private Stage arrangement(Step.Arrange step) throws CommandException {
        int[] slots = new int[step.keys().size()];
        for (int index = 0; index < slots.length; index++) {
            slots[index] = scope.slot(step.keys().get(index).property(), "Property `%s` not loaded nor in schema");
        }
        Arrangement arrangement = new Arrangement(step, slots, budget);
        total = total == null ? arrangement::seen : total;
        return arrangement;
    }

    /** Processes the row of a document, and returns whether more are needed. */
    boolean accept(Row row) throws CommandException {
        return push(row, 0);
    }

    private boolean push(Row row, int stage) throws CommandException {
        budget.checkTime();
        if (stage < stages.size()) {
            return stages.get(stage).accept(row, result -> push(result, stage + 1)) || countsAll;
        }
        Reply reply = scope.reply(row);
        long bytes = Reply.memoryBytes(reply);
        budget.keep(bytes);
        memoryBytes += bytes;
        rows.add(reply);
        return true;
    }

    Aggregation finish(Optional<Aggregation.Cursor> cursor) throws CommandException {
        for (int stage = 0; stage < stages.size(); stage++) {
            int next = stage + 1;
            stages.get(stage).finish(row -> push(row, next));
        }
        return new Aggregation(rows, total == null ? rows.size() : total.getAsLong(), cursor, memoryBytes);
    }
}
