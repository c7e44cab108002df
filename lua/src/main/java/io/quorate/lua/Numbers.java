package io.quorate.lua;

import static io.quorate.lua.Values.NIL;

import io.quorate.redis.collection.Scores;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Pattern;

/** Converts numbers as C does in its casts, {@code strtod} and {@code printf}. */
final class Numbers {

    /** The significant digits of {@code tostring} and of concatenation. */
    static final int DISPLAY_DIGITS = 14;

    /** The work of a conversion that may need arbitrary precision, for a number near 1. */
    private static final int CONVERSION_WORK = 120;

    private static final int MAX_EXACT_INTEGER_DIGITS = 15;
    private static final Pattern HEXADECIMAL =
            Pattern.compile("0x([0-9a-f]++\\.?+[0-9a-f]*+|\\.[0-9a-f]++)(p[+-]?+[0-9]++)?+");

    private Numbers() {}

    /** Converts to an integer as x86-64 does, where a number out of range becomes the smallest integer. */
    static long truncate(double number) {
        return number < 0x1p63 ? (long) number : Long.MIN_VALUE;
    }

    /** Converts to an unsigned integer as x86-64 does. */
    static long truncateUnsigned(double number) {
        return number >= 0x1p63 ? truncate(number - 0x1p63) ^ Long.MIN_VALUE : truncate(number);
    }

    static double unsigned(long bits) {
        return bits >= 0 ? (double) bits : 2.0 * (double) (bits >>> 1 | (bits & 1));
    }

    /** Extends the sign of an integer that has the given size. */
    static double signed(long bits, int bytes) {
        int unused = Math.max(0, Long.SIZE - 8 * bytes);
        return (double) (bits << unused >> unused);
    }

    /** Reads the lowest 64 bits of a binary integer. */
    static long readInteger(String data, int offset, int bytes, boolean isBigEndian) {
        long bits = 0;
        for (int index = 0; index < bytes; index++) {
            bits = bits << 8 | data.charAt(offset + (isBigEndian ? index : bytes - 1 - index));
        }
        return bits;
    }

    /** Converts a number or a numeric string to a number; returns nil otherwise. */
    static Object coerce(Object value, Meter meter) {
        if (value instanceof String text) {
            return parse(trim(text, meter), meter);
        }
        return value instanceof Double ? value : NIL;
    }

    static boolean isSpace(int character) {
        return character == ' ' || (character >= '\t' && character <= '\r');
    }

    static boolean isDigit(int character) {
        return character >= '0' && character <= '9';
    }

    /** Removes surrounding white space, and everything from the first zero byte. */
    static String trim(String text, Meter meter) {
        meter.scan(text.length());
        int from = 0;
        int to = Values.untilZero(text).length();
        while (from < to && isSpace(text.charAt(from))) {
            from++;
        }
        while (from < to && isSpace(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    /** Parses the whole text as a number; returns nil if it is malformed. */
    static Object parse(String text, Meter meter) {
        meter.scan(text.length());
        boolean isNegative = text.startsWith("-");
        int start = isNegative || text.startsWith("+") ? 1 : 0;
        int digits = text.length() - start;
        if (digits > 0 && digits <= MAX_EXACT_INTEGER_DIGITS && skipDigits(text, start) == text.length()) {
            double magnitude = (double) Long.parseLong(text, start, text.length(), 10);
            return isNegative ? -magnitude : magnitude;
        }
        meter.charge(3L * text.length());
        if (digits > 0 && decimalEnd(text, start) == text.length()) {
            double number = Double.parseDouble(text);
            meter.charge(exponentWork(number) / 4);
            return number;
        }
        String word = text.substring(start).toLowerCase(Locale.ROOT);
        double sign = isNegative ? -1 : 1;
        if (word.startsWith("0x")) {
            meter.charge(2 * CONVERSION_WORK);
            return HEXADECIMAL.matcher(word).matches()
                    ? sign * Double.parseDouble(word.contains("p") ? word : word + "p0")
                    : NIL;
        }
        return switch (word) {
            case "inf", "infinity" -> sign * Double.POSITIVE_INFINITY;
            case "nan" -> Double.NaN;
            default -> NIL;
        };
    }

    /** Returns the end of the longest unsigned decimal number at a position, or that position if there is none. */
    static int decimalEnd(String text, int start) {
        int end = skipDigits(text, start);
        if (text.startsWith(".", end) && (end > start || skipDigits(text, end + 1) > end + 1)) {
            end = skipDigits(text, end + 1);
        }
        if (end > start && (text.startsWith("e", end) || text.startsWith("E", end))) {
            int exponent = text.startsWith("-", end + 1) || text.startsWith("+", end + 1) ? end + 2 : end + 1;
            return skipDigits(text, exponent) > exponent ? skipDigits(text, exponent) : end;
        }
        return end;
    }

    static int skipDigits(String text, int start) {
        int end = start;
        while (end < text.length() && isDigit(text.charAt(end))) {
            end++;
        }
        return end;
    }

    /** Formats a number as {@code %.<digits>g} does. */
    static String format(double number, int digits, Meter meter) {
        long integer = (long) number;
        if (Double.compare((double) integer, number) == 0 && Math.abs(number) < 1e17) {
            String text = Long.toString(integer);
            meter.scan(text.length());
            if (text.length() <= digits) {
                return text;
            }
        }
        if (digits <= MAX_EXACT_INTEGER_DIGITS && Math.abs(number) >= 1e-3 && Math.abs(number) < 1e7) {
            // In this range Java prints the shortest decimal that identifies the number, without an exponent.
            meter.charge(CONVERSION_WORK / 8);
            String text = Double.toString(number);
            if (text.length() <= digits) {
                return text;
            }
        }
        return (isNegative(number) ? "-" : "") + magnitude(number, 'g', digits, false, meter);
    }

    /** Prints a number for a command or a reply, with the fewest digits that identify it. */
    static String shortest(double number, Meter meter) {
        meter.charge(number == Math.rint(number) && Math.abs(number) < 1e17 ? 2 : CONVERSION_WORK);
        return Double.isNaN(number) ? "nan" : Scores.format(number);
    }

    /** The sign of a NaN depends on the processor, so a NaN is never negative. */
    static boolean isNegative(double number) {
        return Double.compare(number, 0.0) < 0;
    }

    /**
     * Formats a number without its sign.
     *
     * @param conversion {@code e}, {@code f} or {@code g}
     * @param isAlternate the flag {@code #}, which keeps the decimal point and trailing zeros
     */
    static String magnitude(double number, char conversion, int precision, boolean isAlternate, Meter meter) {
        if (!Double.isFinite(number)) {
            return Double.isNaN(number) ? "nan" : "inf";
        }
        meter.charge(CONVERSION_WORK + 2L * precision + exponentWork(number));
        BigDecimal exact = new BigDecimal(Math.abs(number));
        if (conversion == 'f') {
            return fixed(exact, precision, isAlternate);
        }
        int digits = conversion == 'e' ? precision + 1 : Math.max(precision, 1);
        BigDecimal rounded = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
        int exponent = number == 0 ? 0 : rounded.precision() - rounded.scale() - 1;
        boolean isScientific = conversion == 'e' || exponent < -4 || exponent >= digits;
        int shift = isScientific ? exponent : 0;
        BigDecimal shown = rounded.scaleByPowerOfTen(-shift);
        String text = conversion == 'g' && !isAlternate
                ? shown.stripTrailingZeros().toPlainString()
                : fixed(shown, digits - 1 - (exponent - shift), isAlternate);
        if (!isScientific) {
            return text;
        }
        return text + (exponent < 0 ? "e-" : "e+") + (Math.abs(exponent) < 10 ? "0" : "") + Math.abs(exponent);
    }

    private static String fixed(BigDecimal number, int decimals, boolean isAlternate) {
        String text = number.setScale(decimals, RoundingMode.HALF_EVEN).toPlainString();
        return isAlternate && decimals == 0 ? text + "." : text;
    }

    /** The exact decimal form of a number grows with its binary exponent. */
    private static int exponentWork(double number) {
        return number == 0 ? 0 : 2 * Math.abs(Math.getExponent(number));
    }
}
