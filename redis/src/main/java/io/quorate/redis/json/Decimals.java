package io.quorate.redis.json;

import java.math.BigDecimal;
import java.math.MathContext;

/** Prints and rounds the numbers that are no 64-bit integers. */
final class Decimals {

    /** The work of parsing or printing one. */
    static final int STEPS = 8;

    /** The positions of the decimal point, counted from the first digit, at which no exponent is used. */
    private static final int MIN_POINT = -4;

    private static final int MAX_POINT = 16;

    /** The precisions in which Redis can keep an array of numbers. */
    enum Precision {
        BF16,
        FP16,
        FP32,
        FP64;

        /** Returns the shortest decimal that has the same value in this precision; infinity if there is none. */
        double shorten(double number) {
            double rounded = round(number);
            if (this == FP32) {
                return Double.parseDouble(Float.toString((float) rounded));
            }
            // Five digits identify any number of 16 bits.
            for (int digits = 1; this != FP64 && rounded != Math.rint(rounded) && digits <= 5; digits++) {
                double candidate = BigDecimal.valueOf(rounded)
                        .round(new MathContext(digits))
                        .doubleValue();
                if (round(candidate) == rounded) {
                    return candidate;
                }
            }
            return rounded;
        }

        private double round(double number) {
            int bits = Float.floatToIntBits((float) number);
            return switch (this) {
                case BF16 -> Float.intBitsToFloat((bits + 0x7FFF + (bits >>> 16 & 1)) & 0xFFFF0000);
                case FP16 -> Float.float16ToFloat(Float.floatToFloat16((float) number));
                case FP32 -> (float) number;
                case FP64 -> number;
            };
        }

        /** The work of {@link #shorten}. */
        int steps() {
            return this == FP32 || this == FP64 ? STEPS : 8 * STEPS;
        }
    }

    private Decimals() {}

    /** Prints the fewest digits that identify a number, as Redis does: {@code 1.0}, {@code 0.00001}, {@code 1.5e16}. */
    static String format(double number) {
        String text = Double.toString(number);
        int mark = text.indexOf('E');
        if (mark < 0) {
            return text;
        }
        String sign = number < 0 ? "-" : "";
        String significand = text.substring(sign.length(), text.startsWith(".0E", mark - 2) ? mark - 2 : mark);
        String digits = significand.replace(".", "");
        int point = Integer.parseInt(text, mark + 1, text.length(), 10) + 1;
        if (point < MIN_POINT || point > MAX_POINT) {
            return sign + significand + 'e' + (point - 1);
        }
        if (point <= 0) {
            return sign + "0." + "0".repeat(-point) + digits;
        }
        return point >= digits.length()
                ? sign + digits + "0".repeat(point - digits.length()) + ".0"
                : sign + digits.substring(0, point) + '.' + digits.substring(point);
    }
}
