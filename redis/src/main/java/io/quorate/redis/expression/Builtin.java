package io.quorate.redis.expression;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.collection.GeoPoint;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** A function whose arguments are all evaluated before the call. */
enum Builtin {
    LOG(1, 1),
    LOG2(1, 1),
    EXP(1, 1),
    SQRT(1, 1),
    ABS(1, 1),
    CEIL(1, 1),
    FLOOR(1, 1),
    UPPER(1, 1),
    LOWER(1, 1),
    STARTSWITH(2, 2),
    CONTAINS(2, 2),
    STRLEN(1, 1),
    SUBSTR(3, 3),
    FORMAT(1, ExpressionParser.MAX_OPERANDS),
    SPLIT(1, 3),
    TO_NUMBER(1, 1),
    TO_STR(1, 1),
    TIMEFMT(1, 2),
    PARSETIME(2, 2),
    MINUTE(1, 1),
    HOUR(1, 1),
    DAY(1, 1),
    MONTH(1, 1),
    YEAR(1, 1),
    DAYOFWEEK(1, 1),
    DAYOFMONTH(1, 1),
    DAYOFYEAR(1, 1),
    MONTHOFYEAR(1, 1),
    GEODISTANCE(2, 4);

    final int minArguments;
    final int maxArguments;

    Builtin(int minArguments, int maxArguments) {
        this.minArguments = minArguments;
        this.maxArguments = maxArguments;
    }

    static Optional<Builtin> named(String name) {
        return Stream.of(values())
                .filter(function -> function.name().equalsIgnoreCase(name))
                .findAny();
    }

    Value apply(List<Value> arguments) throws CommandException {
        Value first = arguments.getFirst();
        return switch (this) {
            case LOG -> math(first, StrictMath::log);
            case LOG2 -> math(first, Builtin::log2);
            case EXP -> math(first, StrictMath::exp);
            case SQRT -> math(first, Math::sqrt);
            case ABS -> math(first, Math::abs);
            case CEIL -> math(first, Math::ceil);
            case FLOOR -> math(first, Math::floor);
            case UPPER -> Strings.changeCase(first, 'a', 'A');
            case LOWER -> Strings.changeCase(first, 'A', 'a');
            case STARTSWITH -> Value.of(text(arguments, 0).startsWith(text(arguments, 1)));
            case CONTAINS -> new Value.Numeric(Strings.occurrences(text(arguments, 0), text(arguments, 1)));
            case STRLEN -> new Value.Numeric(text(arguments, 0).length());
            case SUBSTR -> Strings.substring(text(arguments, 0), integer(arguments, 1), integer(arguments, 2));
            case FORMAT -> Strings.format(text(arguments, 0), arguments.subList(1, arguments.size()));
            case SPLIT -> Strings.split(text(arguments, 0), text(arguments, 1, ","), text(arguments, 2, " "));
            case TO_NUMBER ->
                new Value.Numeric(first.toNumber()
                        .orElseThrow(() ->
                                new CommandException("to_number: cannot convert string '" + first.toText() + "'")));
            case TO_STR -> new Value.Text(first.toText());
            case TIMEFMT -> Times.format(first, text(arguments, 1, "%FT%TZ"));
            case PARSETIME -> Times.parse(text(arguments, 0), text(arguments, 1));
            case MINUTE -> time(first, time -> Times.seconds(time.truncatedTo(ChronoUnit.MINUTES)));
            case HOUR -> time(first, time -> Times.seconds(time.truncatedTo(ChronoUnit.HOURS)));
            case DAY -> time(first, time -> Times.seconds(time.truncatedTo(ChronoUnit.DAYS)));
            case MONTH ->
                time(first, time -> Times.seconds(time.withDayOfMonth(1).truncatedTo(ChronoUnit.DAYS)));
            case YEAR -> time(first, LocalDateTime::getYear);
            case DAYOFWEEK -> time(first, time -> time.getDayOfWeek().getValue() % 7);
            case DAYOFMONTH -> time(first, LocalDateTime::getDayOfMonth);
            case DAYOFYEAR -> time(first, time -> time.getDayOfYear() - 1);
            case MONTHOFYEAR -> time(first, time -> time.getMonthValue() - 1);
            case GEODISTANCE -> new Value.Numeric(meters(arguments));
        };
    }

    private static Value math(Value value, DoubleUnaryOperator function) {
        return new Value.Numeric(function.applyAsDouble(value.toNumber().orElse(Double.NaN)));
    }

    /** Exact for powers of two, which the quotient of two logarithms is not. */
    private static double log2(double number) {
        int exponent = Math.getExponent(number);
        return exponent + StrictMath.log(Math.scalb(number, -exponent)) / StrictMath.log(2);
    }

    private static Value time(Value timestamp, ToLongFunction<LocalDateTime> function) {
        return Times.of(timestamp)
                .filter(time -> Times.seconds(time) >= 0)
                .<Value>map(time -> new Value.Numeric((double) function.applyAsLong(time)))
                .orElse(Value.NULL);
    }

    /** Returns the distance to the centimeter, or NaN. A point is the string {@code "lon,lat"} or two numbers. */
    private static double meters(List<Value> arguments) throws CommandException {
        List<Value> coordinates = new ArrayList<>();
        for (Value argument : arguments) {
            coordinates.addAll(
                    argument instanceof Value.Text(Bytes point)
                            ? Strings.split(point, Bytes.utf8(", "), Bytes.EMPTY)
                                    .items()
                            : List.of(argument));
        }
        double[] degrees = coordinates.stream()
                .mapToDouble(each -> each.toNumber().orElse(Double.NaN))
                .toArray();
        return degrees.length == 4
                ? Math.rint(100 * new GeoPoint(degrees[0], degrees[1]).metersTo(new GeoPoint(degrees[2], degrees[3])))
                        / 100
                : Double.NaN;
    }

    private Bytes text(List<Value> arguments, int index, String fallback) throws CommandException {
        return index < arguments.size() ? text(arguments, index) : Bytes.utf8(fallback);
    }

    private Bytes text(List<Value> arguments, int index) throws CommandException {
        if (arguments.get(index) instanceof Value.Text(Bytes bytes)) {
            return bytes;
        }
        throw invalidType(index, "string");
    }

    private int integer(List<Value> arguments, int index) throws CommandException {
        if (arguments.get(index) instanceof Value.Numeric(double number)) {
            return (int) number;
        }
        throw invalidType(index, "number");
    }

    private CommandException invalidType(int index, String expected) {
        return new CommandException("Invalid type for argument " + index + " in function '"
                + name().toLowerCase(Locale.ROOT) + "'. Expected " + expected);
    }
}
