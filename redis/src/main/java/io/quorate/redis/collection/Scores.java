package io.quorate.redis.collection;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and prints the scores of sorted sets as Redis 7.2 does. */
public final class Scores {

    private static final int MAX_TEXT_BYTES = 5_120;

    /** Integers up to this magnitude are printed with all their digits. */
    private static final double MAX_PLAIN_INTEGER = 0x1p62;

    /** In this range, both Redis and Java print a number without an exponent. */
    private static final double MIN_PLAIN_FRACTION = 1e-3;

    private static final double MAX_PLAIN_FRACTION = 1e4;

    /** The syntax of C's {@code strtod}, in upper case and without NaN. */
    private static final Pattern NUMBER = Pattern.compile("[+-]?(?:(?<infinity>INF|INFINITY)"
            + "|0X(?<hex>[0-9A-F]++\\.?+[0-9A-F]*+|\\.[0-9A-F]++)(?<power>P[+-]?\\d++)?"
            + "|(?<decimal>\\d++\\.?+\\d*+|\\.\\d++)(?:E[+-]?\\d++)?)");

    private static final Pattern ZERO = Pattern.compile("[0.]*");

    private static final Bytes INFINITY = Bytes.utf8("inf");
    private static final int MAX_LONG_DIGITS = 18;

    /** A number with this many digits and no exponent can neither overflow nor underflow. */
    private static final int MAX_PLAIN_DIGITS = 40;

    /** An integer with this many digits, and the power of ten that divides it, are exact in a double. */
    private static final int MAX_EXACT_DIGITS = 15;

    private Scores() {}

    /** Parses a score or weight. It must neither overflow nor underflow. */
    public static double parse(Bytes given, String error) throws CommandException {
        double plain = parsePlain(given);
        return Double.isNaN(plain)
                ? parse(Arguments.keyword(given), true).orElseThrow(() -> new CommandException(error))
                : plain;
    }

    /** Parses an end of a range, which may also be empty, be preceded by spaces, or be too large for a double. */
    static double parseBound(Bytes given) throws CommandException {
        return parseLoosely(given, false, "ERR min or max is not a float");
    }

    static double parseLoosely(Bytes given, boolean mustFit, String error) throws CommandException {
        double plain = parsePlain(given);
        if (!Double.isNaN(plain)) {
            return plain;
        }
        String text = Arguments.keyword(given);
        int end = text.indexOf('\0');
        text = end < 0 ? text : text.substring(0, end);
        return text.isEmpty() ? 0 : parse(text.stripLeading(), mustFit).orElseThrow(() -> new CommandException(error));
    }

    private static Optional<Double> parse(String text, boolean mustFit) {

        Matcher parts = NUMBER.matcher(text);
        if (text.length() > MAX_TEXT_BYTES || !parts.matches()) {
            return Optional.empty();
        }
        if (parts.group("infinity") != null) {
            return Optional.of(text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY);
        }
        boolean isHex = parts.group("hex") != null;
        double number = Double.parseDouble(isHex && parts.group("power") == null ? text + "P0" : text);
        boolean fits = number == 0
                ? ZERO.matcher(parts.group(isHex ? "hex" : "decimal")).matches()
                : Double.isFinite(number);
        return fits || !mustFit ? Optional.of(number) : Optional.empty();
    }

    /**
     * Parses an infinity or a decimal without an exponent; returns NaN for any other text. The quotient of two exact
     * numbers is rounded correctly; see Clinger, "How to read floating point numbers accurately", PLDI 1990.
     */
    static double parsePlain(Bytes text) {
        int first = !text.isEmpty() && (text.at(0) == '-' || text.at(0) == '+') ? 1 : 0;
        double sign = first == 1 && text.at(0) == '-' ? -1 : 1;
        if (text.length() == first + INFINITY.length() && text.hasAt(first, INFINITY)) {
            return sign * Double.POSITIVE_INFINITY;
        }
        long number = 0;
        long divisor = 0;
        int digits = 0;
        for (int index = first; index < text.length(); index++) {
            int digit = text.at(index) - '0';
            if (digit >= 0 && digit <= 9 && ++digits <= MAX_PLAIN_DIGITS) {
                number = 10 * number + digit;
                divisor *= 10;
            } else if (text.at(index) == '.' && divisor == 0) {
                divisor = 1;
            } else {
                return Double.NaN;
            }
        }
        if (digits > MAX_LONG_DIGITS || (divisor > 1 && digits > MAX_EXACT_DIGITS)) {
            return Double.parseDouble(new String(text.toArray(), StandardCharsets.ISO_8859_1));
        }
        return digits == 0 ? Double.NaN : sign * number / Math.max(1, divisor);
    }

    static Reply reply(double score) {
        return new Reply.DoubleReply(format(score));
    }

    /** Returns the shortest digits that parse to the same score. */
    public static String format(double score) {
        if (score == 0) {
            return 1 / score < 0 ? "-0" : "0";
        }
        if (Math.abs(score) <= MAX_PLAIN_INTEGER && score == Math.rint(score)) {
            return Long.toString((long) score);
        }
        if (Double.isInfinite(score)) {
            return score < 0 ? "-inf" : "inf";
        }
        if (Math.abs(score) >= MIN_PLAIN_FRACTION && Math.abs(score) < MAX_PLAIN_FRACTION) {
            return Double.toString(score);
        }
        BigDecimal decimal = BigDecimal.valueOf(score).stripTrailingZeros();
        int exponent = decimal.precision() - decimal.scale() - 1;
        // Redis writes up to 7 trailing zeros or 6 decimals in full, and any number of a moderate magnitude.
        if ((decimal.scale() >= -7 && decimal.scale() <= 6) || Math.abs(exponent) <= 3) {
            return decimal.toPlainString();
        }
        return decimal.scaleByPowerOfTen(-exponent).toPlainString() + (exponent < 0 ? "e" : "e+") + exponent;
    }
}
