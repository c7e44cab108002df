package io.quorate.search.aggregate;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.expression.Value;
import io.quorate.search.aggregate.Accumulator.Statistics;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** A {@code REDUCE} clause. Its function is in upper case, and its arguments are checked when it is bound. */
record Reducer(String function, List<Bytes> arguments, Bytes alias) {
    private static final int MAX_SAMPLE_SIZE = 1_000;

    /** Returns the name that Redis gives a reducer without {@code AS}. */
    static Bytes defaultAlias(String function, List<Bytes> arguments) {
        String name = arguments.stream()
                .map(argument -> new String(Scope.withoutSign(argument).toArray(), StandardCharsets.UTF_8))
                .collect(Collectors.joining(",", "__generated_alias" + function, ""));
        return Bytes.utf8(name.toLowerCase(Locale.ROOT));
    }

    /** Returns the source of an accumulator for each group. */
    Supplier<Accumulator> bind(Scope input) throws CommandException {
        return switch (function) {
            case "COUNT" -> {
                if (!arguments.isEmpty()) {
                    throw new CommandException("Count accepts 0 values only");
                }
                yield Accumulator.Count::new;
            }
            case "COUNT_DISTINCT", "COUNT_DISTINCTISH", "TOLIST" -> {
                checkCount(1, 1);
                int slot = slot(input, 0);
                yield () -> new Accumulator.Distinct(slot, function.equals("TOLIST"));
            }
            case "SUM" -> statistic(input, Statistics::sum);
            case "MIN" -> statistic(input, Statistics::min);
            case "MAX" -> statistic(input, Statistics::max);
            case "AVG" -> statistic(input, Statistics::average);
            case "STDDEV" -> statistic(input, Statistics::deviation);
            case "QUANTILE" -> quantile(input);
            case "FIRST_VALUE" -> first(input);
            case "RANDOM_SAMPLE" -> sample(input);
            default -> throw new CommandException("No such reducer: " + Bytes.utf8(function));
        };
    }

    private Supplier<Accumulator> statistic(Scope input, ToDoubleFunction<Statistics> statistic)
            throws CommandException {
        checkCount(1, 1);
        int slot = slot(input, 0);
        return () -> new Statistics(slot, statistic);
    }

    /** A third argument is the resolution of Redis's estimate, which an exact result does not need. */
    private Supplier<Accumulator> quantile(Scope input) throws CommandException {
        checkCount(2, 3);
        int slot = slot(input, 0);
        double fraction = new Value.Text(arguments.get(1)).toNumber().orElse(-1);
        if (fraction < 0 || fraction > 1) {
            throw new CommandException("Percentage must be between 0.0 and 1.0");
        }
        return () -> new Accumulator.Quantile(slot, fraction);
    }

    private Supplier<Accumulator> first(Scope input) throws CommandException {
        checkCount(1, 4);
        int slot = slot(input, 0);
        if (arguments.size() == 1) {
            return () -> new Accumulator.First(slot, Accumulator.First.UNORDERED, false);
        }
        if (!Arguments.keyword(arguments.get(1)).equals("BY")) {
            throw unknownArgument(1);
        }
        checkCount(3, 4);
        int orderSlot = slot(input, 2);
        String direction = arguments.size() == 4 ? Arguments.keyword(arguments.get(3)) : "ASC";
        if (!direction.equals("ASC") && !direction.equals("DESC")) {
            throw unknownArgument(3);
        }
        return () -> new Accumulator.First(slot, orderSlot, direction.equals("DESC"));
    }

    private Supplier<Accumulator> sample(Scope input) throws CommandException {
        checkCount(2, 2);
        int slot = slot(input, 0);
        long size = Arguments.number(arguments.get(1)).orElse(-1L);
        if (size < 0) {
            throw new CommandException("Bad arguments for <sample size>: Could not convert argument to expected type");
        }
        if (size > MAX_SAMPLE_SIZE) {
            throw new CommandException("Sample size too large");
        }
        return () -> new Accumulator.Sample(slot, (int) size);
    }

    private int slot(Scope input, int index) throws CommandException {
        return input.slot(Scope.withoutSign(arguments.get(index)), "Property `%s` not present in document or pipeline");
    }

    private void checkCount(int min, int max) throws CommandException {
        if (arguments.size() < min) {
            throw new CommandException("Missing arguments for " + function);
        }
        if (arguments.size() > max) {
            throw unknownArgument(max);
        }
    }

    private CommandException unknownArgument(int index) {
        return new CommandException(
                "Unknown argument `" + arguments.get(index) + "` at position " + index + " for " + function);
    }
}
