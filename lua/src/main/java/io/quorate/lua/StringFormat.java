package io.quorate.lua;

import io.quorate.lua.Builtin.Call;
import java.util.Locale;

/**
 * One conversion of {@code string.format}, which follows C's {@code printf}.
 *
 * @param precision -1 if there is none
 */
record StringFormat(String flags, int width, int precision, char conversion) {

    private static final String FLAGS = "-+ #0";
    private static final int MAX_DIGITS = 2;
    private static final int DEFAULT_PRECISION = 6;
    private static final int CONVERSION_WORK = 32;

    static Object format(Call call) {
        String template = call.string(1);
        Buffer result = new Buffer(call.meter);
        int position = 1;
        int from = 0;
        for (int percent = template.indexOf('%'); percent >= 0; percent = template.indexOf('%', from)) {
            result.add(template, from, percent);
            if (template.startsWith("%", percent + 1)) {
                result.addByte('%');
                from = percent + 2;
                continue;
            }
            call.meter.charge(CONVERSION_WORK);
            position++;
            call.check(position <= call.count(), position, "no value");
            int widthStart = percent + 1;
            while (widthStart < template.length() && FLAGS.indexOf(template.charAt(widthStart)) >= 0) {
                if (++widthStart - percent - 1 > FLAGS.length()) {
                    throw call.error("invalid format (repeated flags)");
                }
            }
            int widthEnd = Numbers.skipDigits(template, widthStart);
            int end = template.startsWith(".", widthEnd) ? Numbers.skipDigits(template, widthEnd + 1) : widthEnd;
            call.meter.scan(end - percent);
            StringFormat format = new StringFormat(
                    template.substring(percent + 1, widthStart),
                    digits(call, template, widthStart, widthEnd),
                    end == widthEnd ? -1 : digits(call, template, widthEnd + 1, end),
                    end < template.length() ? template.charAt(end) : 0);
            result.add(format.convert(call, position));
            from = end + 1;
        }
        return result.add(template, from, template.length()).build();
    }

    private static int digits(Call call, String template, int from, int to) {
        if (to - from > MAX_DIGITS) {
            throw call.error("invalid format (width or precision too long)");
        }
        return from == to ? 0 : Integer.parseInt(template, from, to, 10);
    }

    private String convert(Call call, int position) {
        return switch (conversion) {
            case 'd', 'i' -> {
                long value = call.integer(position);
                yield integer(sign(value < 0), Long.toUnsignedString(value < 0 ? -value : value));
            }
            case 'u', 'o', 'x', 'X' -> unsigned(Numbers.truncateUnsigned(call.number(position)));
            case 'e', 'E', 'f', 'g', 'G' -> real(call.number(position), call.meter);
            case 'c' -> Values.untilZero(pad("", String.valueOf((char) (call.integer(position) & 0xff)), false));
            case 's' -> string(call.string(position));
            case 'q' -> quote(call.string(position), call.meter);
            default -> throw call.error("invalid option '%" + (conversion == 0 ? "" : conversion) + "' to 'format'");
        };
    }

    private boolean has(char flag) {
        return flags.indexOf(flag) >= 0;
    }

    private String sign(boolean isNegative) {
        return isNegative ? "-" : has('+') ? "+" : has(' ') ? " " : "";
    }

    private String inCase(String text) {
        return Character.isUpperCase(conversion) ? text.toUpperCase(Locale.ROOT) : text;
    }

    private String unsigned(long value) {
        boolean isMarked = has('#') && value != 0;
        return switch (conversion) {
            case 'u' -> integer("", Long.toUnsignedString(value));
            case 'o' -> integer("", (isMarked ? "0" : "") + Long.toOctalString(value));
            default -> inCase(integer(isMarked ? "0x" : "", Long.toHexString(value)));
        };
    }

    private String integer(String prefix, String digits) {
        String shown = precision == 0 && digits.equals("0") ? "" : digits;
        return pad(prefix, "0".repeat(Math.max(0, precision - shown.length())) + shown, precision < 0);
    }

    private String real(double number, Meter meter) {
        String digits = Numbers.magnitude(
                number,
                Character.toLowerCase(conversion),
                precision < 0 ? DEFAULT_PRECISION : precision,
                has('#'),
                meter);
        return pad(sign(Numbers.isNegative(number)), inCase(digits), Double.isFinite(number));
    }

    private String string(String text) {
        // Lua copies a string that is longer than any width, and otherwise passes it to C.
        if (precision < 0 && text.length() >= 100) {
            return text;
        }
        return pad(
                "",
                Values.untilZero(precision < 0 ? text : text.substring(0, Math.min(precision, text.length()))),
                false);
    }

    private String pad(String prefix, String body, boolean allowsZeros) {
        int missing = Math.max(0, width - prefix.length() - body.length());
        if (has('-')) {
            return prefix + body + " ".repeat(missing);
        }
        return allowsZeros && has('0') ? prefix + "0".repeat(missing) + body : " ".repeat(missing) + prefix + body;
    }

    private static String quote(String text, Meter meter) {
        Buffer quoted = new Buffer(meter).addByte('"');
        for (int index = 0; index < text.length(); index++) {
            char character = text.charAt(index);
            switch (character) {
                case '"', '\\', '\n' -> quoted.addByte('\\').addByte(character);
                case '\r' -> quoted.add("\\r");
                case 0 -> quoted.add("\\000");
                default -> quoted.addByte(character);
            }
        }
        return quoted.addByte('"').build();
    }
}
