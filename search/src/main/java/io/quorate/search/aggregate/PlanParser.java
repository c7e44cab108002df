package io.quorate.search.aggregate;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.expression.Expression;
import io.quorate.redis.search.OptionReader;
import java.util.ArrayList;
import java.util.List;

/** Parses the options of {@code FT.AGGREGATE} that load and transform rows. */
final class PlanParser {
    /** Each step is a level of recursion, and can nest the arrays of a reply one level deeper. */
    static final int MAX_STEPS = 128;

    /** The most properties of one {@code GROUPBY} or {@code SORTBY}. */
    static final int MAX_KEYS = 128;

    /** How many rows {@code SORTBY} returns without {@code MAX} or {@code LIMIT}. */
    private static final long DEFAULT_COUNT = 10;

    private static final long MAX_COUNT = Long.MAX_VALUE / 4;
    private static final Bytes AT_SIGN = Bytes.utf8("@");

    record Load(Bytes identifier, Bytes name) {}

    private final OptionReader options;
    final List<Load> loads = new ArrayList<>();
    final List<Step> steps = new ArrayList<>();
    private boolean loadsAll;

    /** The position of the step that sorts or limits since the last {@code GROUPBY}, or -1. */
    private int arrangement = -1;

    PlanParser(OptionReader options) {
        this.options = options;
    }

    boolean loadsAll() {
        return loadsAll;
    }

    /** Parses the next option, and returns whether it is one of these. */
    boolean accept() throws CommandException {
        if (options.accept("LOAD")) {
            load();
        } else if (options.accept("APPLY")) {
            Bytes text = options.next("APPLY");
            add(new Step.Apply(Expression.parse(text), options.accept("AS") ? options.next("AS") : text));
        } else if (options.accept("FILTER")) {
            add(new Step.Filter(Expression.parse(options.next("FILTER"))));
        } else if (options.accept("GROUPBY")) {
            group();
        } else if (options.accept("SORTBY")) {
            sort();
        } else if (options.accept("LIMIT")) {
            limit();
        } else {
            return false;
        }
        return true;
    }

    private void add(Step step) throws CommandException {
        checkCount(steps, MAX_STEPS, "steps");
        steps.add(step);
    }

    /** Fails if the list has no room for another element. */
    private static void checkCount(List<?> list, int max, String what) throws CommandException {
        if (list.size() == max) {
            throw CommandException.limit("Aggregation has more than " + max + " " + what);
        }
    }

    private void load() throws CommandException {
        if (steps.stream().anyMatch(Step.Group.class::isInstance)) {
            throw new CommandException("LOAD cannot be applied after projectors or reducers");
        }
        if (options.accept("*")) {
            loadsAll = true;
            return;
        }
        OptionReader list = new OptionReader(options.counted("LOAD"));
        while (list.hasNext()) {
            checkCount(loads, Scope.MAX_SLOTS, "properties");
            Bytes identifier = Scope.withoutSign(list.next("LOAD"));
            boolean hasAlias = list.accept("AS");
            if (hasAlias && !list.hasNext()) {
                throw new CommandException("LOAD path AS name - must be accompanied with NAME");
            }
            loads.add(new Load(identifier, hasAlias ? list.next("AS") : identifier));
        }
    }

    private void group() throws CommandException {
        List<Bytes> properties = new ArrayList<>();
        for (Bytes given : options.counted("GROUPBY")) {
            if (!given.startsWith(AT_SIGN)) {
                throw OptionReader.bad("GROUPBY", "Unknown property `" + given + "`. Did you mean `@" + given + "`?");
            }
            checkCount(properties, MAX_KEYS, "properties in a GROUPBY");
            properties.add(Scope.withoutSign(given));
        }
        List<Reducer> reducers = new ArrayList<>();
        while (options.accept("REDUCE")) {
            checkCount(reducers, Scope.MAX_SLOTS, "properties");
            options.refuse("COLLECT", "HLL", "HLL_SUM");
            String function = Arguments.keyword(options.next("REDUCE"));
            List<Bytes> arguments = options.counted("REDUCE");
            Bytes alias = options.accept("AS") ? options.next("AS") : Reducer.defaultAlias(function, arguments);
            reducers.add(new Reducer(function, arguments, alias));
        }
        add(new Step.Group(properties, reducers));
        arrangement = -1;
    }

    private void sort() throws CommandException {
        Step.Arrange previous = arrangement();
        if (!previous.keys().isEmpty()) {
            throw new CommandException("Multiple SORTBY steps are not allowed. Sort multiple fields in a single step");
        }
        List<Step.SortKey> keys = new ArrayList<>();
        OptionReader list = new OptionReader(options.counted("SORTBY"));
        while (list.hasNext()) {
            Bytes given = list.next("SORTBY");
            if (!given.startsWith(AT_SIGN)) {
                throw new CommandException("MISSING ASC or DESC after sort field (" + given + ")");
            }
            checkCount(keys, MAX_KEYS, "properties in a SORTBY");
            keys.add(new Step.SortKey(Scope.withoutSign(given), !list.accept("ASC") && list.accept("DESC")));
        }
        long max = options.accept("MAX") ? options.integer("MAX", 0, MAX_COUNT) : 0;
        steps.set(arrangement, new Step.Arrange(keys, previous.offset(), max == 0 ? previous.count() : max));
    }

    private void limit() throws CommandException {
        List<Step.SortKey> keys = arrangement().keys();
        long offset = options.integer("LIMIT", 0, MAX_COUNT);
        long count = options.integer("LIMIT", 0, MAX_COUNT);
        if (count == 0 && offset != 0) {
            throw new CommandException("The `offset` of the LIMIT must be 0 when `num` is 0");
        }
        steps.set(arrangement, new Step.Arrange(keys, offset, count));
    }

    /** As in Redis, the {@code SORTBY} and the {@code LIMIT} between two groupings are one step, at the place of the first. */
    private Step.Arrange arrangement() throws CommandException {
        if (arrangement < 0) {
            arrangement = steps.size();
            add(new Step.Arrange(List.of(), 0, DEFAULT_COUNT));
        }
        return (Step.Arrange) steps.get(arrangement);
    }
}
