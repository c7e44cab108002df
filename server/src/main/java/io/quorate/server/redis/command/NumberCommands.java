package io.quorate.server.redis.command;

import static io.quorate.server.redis.command.CommandFamily.NUMBER;

import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.api.Lifetime;
import io.quorate.api.Value;
import io.quorate.server.redis.execution.KeyOperation;
import io.quorate.server.redis.execution.WriteBuffer;
import io.quorate.server.redis.protocol.Arguments;
import io.quorate.server.redis.protocol.CommandException;
import io.quorate.server.redis.protocol.Errors;
import io.quorate.server.redis.protocol.Reply;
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

    static List<CommandSpec> all() {
        return List.of(
                NUMBER.writes("INCR", 2, "Increments an integer by 1.", (arguments, key, client) -> add(key, 1)),
                NUMBER.writes("DECR", 2, "Decrements an integer by 1.", (arguments, key, client) -> add(key, -1)),
                NUMBER.writes(
                        "INCRBY",
                        3,
                        "Increments an integer by the given amount.",
                        (arguments, key, client) -> add(key, arguments.integer(2))),
                NUMBER.writes(
                        "DECRBY",
                        3,
                        "Decrements an integer by the given amount.",
                        (arguments, key, client) -> add(key, negated(arguments.integer(2)))),
                NUMBER.writes(
                        "INCRBYFLOAT", 3, "Increments a number by a decimal amount.", NumberCommands::addDecimal));
    }

    private static long negated(long amount) throws CommandException {
        if (amount == Long.MIN_VALUE) {
            throw new CommandException("ERR decrement would overflow");
        }
        return -amount;
    }

    private static KeyOperation add(Bytes key, long amount) {
        return KeyOperation.direct(
                key,
                KeyOperation.Direct.of(
                        new Command.Add(key, amount),
                        results -> new Reply.Int(results.getFirst()
                                .result()
                                .flatMap(Arguments::number)
                                .orElseThrow())),
                buffer -> add(buffer, key, amount));
    }

    private static Reply add(WriteBuffer buffer, Bytes key, long amount) {
        Optional<Value> before = buffer.value(key);
        Optional<Long> number =
                before.map(value -> Arguments.number(value.bytes())).orElse(Optional.of(0L));
        if (number.isEmpty()) {
            return Errors.failure(Errors.NOT_AN_INTEGER);
        }
        long sum = number.get() + amount;
        if (((number.get() ^ sum) & (amount ^ sum)) < 0) {
            return Errors.failure(Errors.WOULD_OVERFLOW);
        }
        buffer.put(key, Values.changed(before, Bytes.utf8(Long.toString(sum))), new Lifetime.Keep());
        return new Reply.Int(sum);
    }

    private static KeyOperation addDecimal(Arguments arguments, Bytes key, ClientState client) throws CommandException {
        if (isInfinite(arguments.at(2))) {
            throw new CommandException(INFINITE);
        }
        BigDecimal amount = decimal(arguments.at(2)).orElseThrow(() -> new CommandException(Errors.NOT_A_FLOAT));
        return KeyOperation.evaluated(key, buffer -> {
            Optional<Value> before = buffer.value(key);
            Optional<BigDecimal> number =
                    before.map(value -> decimal(value.bytes())).orElse(Optional.of(BigDecimal.ZERO));
            if (number.isEmpty()) {
                boolean infinite =
                        before.filter(value -> isInfinite(value.bytes())).isPresent();
                return Errors.failure(infinite ? INFINITE : Errors.NOT_A_FLOAT);
            }
            BigDecimal sum = number.get().add(amount).setScale(DECIMALS, RoundingMode.HALF_EVEN);
            if (!isInRange(sum)) {
                return Errors.failure(INFINITE);
            }
            Bytes written = Bytes.utf8(written(sum));
            buffer.put(key, Values.changed(before, written), new Lifetime.Keep());
            return new Reply.Bulk(written);
        });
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
