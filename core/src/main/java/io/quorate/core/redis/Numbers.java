package io.quorate.core.redis;

import io.quorate.api.Bytes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The arithmetic of the commands that increment a string or a field. */
public final class Numbers {
    private static final int MAX_NUMBER_BYTES = 400;

    /** The most digits before the point, as many as a double can have. */
    private static final int MAX_DIGITS = 309;

    /** The number of decimal places, as in Redis. */
    private static final int DECIMALS = 17;

    private Numbers() {}

    public static long add(long number, long amount) throws CommandException {
        long sum = number + amount;
        if (((number ^ sum) & (amount ^ sum)) < 0) {
            throw new CommandException(Errors.WOULD_OVERFLOW);
        }
        return sum;
    }

    /** Returns the sum of two decimals as Redis prints it. */
    public static Bytes addDecimals(Bytes number, Bytes amount) throws CommandException {
        BigDecimal sum = BigDecimal.ZERO;
        boolean infinite = false;
        for (Bytes operand : List.of(number, amount)) {
            if (isInfinite(operand)) {
                infinite = true;
            } else {
                sum = sum.add(decimal(operand).orElseThrow(() -> new CommandException(Errors.NOT_A_FLOAT)));
            }
        }
        sum = sum.setScale(DECIMALS, RoundingMode.HALF_EVEN);
        if (infinite || !isInRange(sum)) {
            throw new CommandException("ERR increment would produce NaN or Infinity");
        }
        return Bytes.utf8(sum.signum() == 0 ? "0" : sum.stripTrailingZeros().toPlainString());
    }

    public static boolean isInfinite(Bytes given) {
        return given.length() <= "-INFINITY".length()
                && Arguments.keyword(given).matches("[+-]?INF(INITY)?");
    }

    /** Parses a decimal; empty if it is malformed or has too many digits. */
    public static Optional<BigDecimal> decimal(Bytes given) {
        if (given.isEmpty() || given.length() > MAX_NUMBER_BYTES) {
            return Optional.empty();
        }
        try {
            BigDecimal number = new BigDecimal(new String(given.toArray(), StandardCharsets.ISO_8859_1));
            boolean fits = Math.abs((long) number.scale()) <= MAX_NUMBER_BYTES && isInRange(number);
            return fits ? Optional.of(number) : Optional.empty();
        } catch (NumberFormatException notANumber) {
            return Optional.empty();
        }
    }

    private static boolean isInRange(BigDecimal number) {
        return (long) number.precision() - number.scale() <= MAX_DIGITS;
    }
}
