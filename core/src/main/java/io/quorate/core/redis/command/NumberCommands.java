package io.quorate.core.redis.command;

import static io.quorate.core.redis.CommandFamily.NUMBER;

import io.quorate.api.Bytes;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.CommandSpec;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Keyspace;
import io.quorate.core.redis.LeaderCommand;
import io.quorate.core.redis.Reply;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Increment and decrement commands. */
final class NumberCommands {
    private static final int MAX_NUMBER_BYTES = 400;
    /** The most digits before the point, as many as a double can have. */
    private static final int MAX_DIGITS = 309;

    /** The number of decimal places, as in Redis. */
    private static final int DECIMALS = 17;

    private static final String INFINITE = "ERR increment would produce NaN or Infinity";

    private NumberCommands() {}

    static List<CommandSpec<LeaderCommand>> all() {
        return List.of(
                NUMBER.writes(
                        "INCR",
                        2,
                        "Increments an integer by 1.",
                        (arguments, keyspace) -> add(keyspace, arguments.at(1), 1)),
                NUMBER.writes(
                        "DECR",
                        2,
                        "Decrements an integer by 1.",
                        (arguments, keyspace) -> add(keyspace, arguments.at(1), -1)),
                NUMBER.writes(
                        "INCRBY",
                        3,
                        "Increments an integer by the given amount.",
                        (arguments, keyspace) -> add(keyspace, arguments.at(1), arguments.integer(2))),
                NUMBER.writes(
                        "DECRBY",
                        3,
                        "Decrements an integer by the given amount.",
                        (arguments, keyspace) -> add(keyspace, arguments.at(1), negated(arguments.integer(2)))),
                NUMBER.writes(
                        "INCRBYFLOAT", 3, "Increments a number by a decimal amount.", NumberCommands::addDecimal));
    }

    private static long negated(long amount) throws CommandException {
        if (amount == Long.MIN_VALUE) {
            throw new CommandException("ERR decrement would overflow");
        }
        return -amount;
    }

    /** A new counter is a JSON number, as when it is created over HTTP. */
    private static Reply add(Keyspace keyspace, Bytes key, long amount) throws CommandException {
        Optional<Value> before = keyspace.value(key);
        long number = before.map(value -> Arguments.number(value.bytes()))
                .orElse(Optional.of(0L))
                .orElseThrow(Errors::notAnInteger);
        long sum = number + amount;
        if (((number ^ sum) & (amount ^ sum)) < 0) {
            throw new CommandException(Errors.WOULD_OVERFLOW);
        }
        if (before.isEmpty()) {
            keyspace.put(key, Value.json("0"), Lifetime.FOREVER);
        }
        Values.update(keyspace, key, Bytes.utf8(Long.toString(sum)), "incrby");
        return new Reply.Int(sum);
    }

    private static Reply addDecimal(Arguments arguments, Keyspace keyspace) throws CommandException {
        Bytes before = keyspace.value(arguments.at(1)).map(Value::bytes).orElseGet(() -> Bytes.utf8("0"));
        BigDecimal sum = BigDecimal.ZERO;
        boolean infinite = false;
        for (Bytes operand : List.of(before, arguments.at(2))) {
            if (isInfinite(operand)) {
                infinite = true;
            } else {
                sum = sum.add(decimal(operand).orElseThrow(() -> new CommandException(Errors.NOT_A_FLOAT)));
            }
        }
        sum = sum.setScale(DECIMALS, RoundingMode.HALF_EVEN);
        if (infinite || !isInRange(sum)) {
            throw new CommandException(INFINITE);
        }
        Bytes written = Bytes.utf8(written(sum));
        Values.update(keyspace, arguments.at(1), written, "incrbyfloat");
        return new Reply.Bulk(written);
    }

    private static boolean isInfinite(Bytes given) {
        return given.length() <= "-INFINITY".length() && Arguments.word(given).matches("[+-]?INF(INITY)?");
    }

    private static String written(BigDecimal sum) {
        return sum.signum() == 0 ? "0" : sum.stripTrailingZeros().toPlainString();
    }

    /** Parses a decimal; empty if it is malformed or has too many digits. */
    private static Optional<BigDecimal> decimal(Bytes given) {
        if (given.isEmpty() || given.length() > MAX_NUMBER_BYTES) {
            return Optional.empty();
        }
        try {
            BigDecimal number = new BigDecimal(new String(given.toArray(), StandardCharsets.ISO_8859_1));
            boolean fits = Math.abs((long) number.scale()) <= MAX_NUMBER_BYTES && isInRange(number);
            return fits ? Optional.of(number) : Optional.empty();
        } catch (NumberFormatException notOne) {
            return Optional.empty();
        }
    }

    private static boolean isInRange(BigDecimal number) {
        return (long) number.precision() - number.scale() <= MAX_DIGITS;
    }
}
