package io.quorate.redis.expression;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.SignStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalField;
import java.util.Locale;
import java.util.Optional;

/** Prints and parses Unix timestamps in UTC, as {@code strftime} and {@code strptime} do in the C locale. */
final class Times {
    private static final int MAX_PATTERN_BYTES = 256;

    /** About 300 million years, which is within the range of {@link LocalDateTime}. */
    private static final double MAX_SECONDS = 1e16;

    private final DateTimeFormatterBuilder builder = new DateTimeFormatterBuilder().parseCaseInsensitive();
    private final boolean isParsing;

    private Times(boolean isParsing) {
        this.isParsing = isParsing;
    }

    static Optional<LocalDateTime> of(Value timestamp) {
        double seconds = timestamp.toNumber().orElse(Double.NaN);
        return Math.abs(seconds) <= MAX_SECONDS
                ? Optional.of(LocalDateTime.ofEpochSecond((long) seconds, 0, ZoneOffset.UTC))
                : Optional.empty();
    }

    static long seconds(LocalDateTime time) {
        return time.toEpochSecond(ZoneOffset.UTC);
    }

    /** Returns the null value if the timestamp is not a number. */
    static Value format(Value timestamp, Bytes pattern) throws CommandException {
        DateTimeFormatter formatter = new Times(false).compile(pattern);
        return of(timestamp)
                .<Value>map(time -> new Value.Text(Strings.encode(formatter.format(time.atOffset(ZoneOffset.UTC)))))
                .orElse(Value.NULL);
    }

    /** Returns the null value if the text does not start with a time. As in Redis, an offset from UTC has no effect. */
    static Value parse(Bytes text, Bytes pattern) throws CommandException {
        DateTimeFormatter formatter = new Times(true).compile(pattern);
        try {
            TemporalAccessor fields = formatter.parseUnresolved(Strings.decode(text), new ParsePosition(0));
            return fields == null ? Value.NULL : new Value.Numeric((double) resolve(fields));
        } catch (DateTimeException outOfRange) {
            return Value.NULL;
        }
    }

    private static long resolve(TemporalAccessor fields) {
        if (fields.isSupported(ChronoField.INSTANT_SECONDS)) {
            return fields.getLong(ChronoField.INSTANT_SECONDS);
        }
        int day = field(fields, ChronoField.DAY_OF_MONTH, field(fields, ChronoField.DAY_OF_YEAR, 1));
        int hour =
                field(fields, ChronoField.CLOCK_HOUR_OF_AMPM, 0) % 12 + 12 * field(fields, ChronoField.AMPM_OF_DAY, 0);
        return seconds(
                LocalDate.of(field(fields, ChronoField.YEAR, 1900), field(fields, ChronoField.MONTH_OF_YEAR, 1), 1)
                        .plusDays(day - 1L)
                        .atTime(
                                field(fields, ChronoField.HOUR_OF_DAY, hour),
                                field(fields, ChronoField.MINUTE_OF_HOUR, 0),
                                field(fields, ChronoField.SECOND_OF_MINUTE, 0)));
    }

    private static int field(TemporalAccessor fields, ChronoField field, int fallback) {
        return fields.isSupported(field) ? field.checkValidIntValue(fields.getLong(field)) : fallback;
    }

    private DateTimeFormatter compile(Bytes pattern) throws CommandException {
        if (pattern.length() > MAX_PATTERN_BYTES) {
            throw CommandException.limit("Time format is longer than " + MAX_PATTERN_BYTES + " bytes");
        }
        append(Strings.decode(pattern));
        return builder.toFormatter(Locale.US);
    }

    private void append(String pattern) throws CommandException {
        int position = 0;
        while (position < pattern.length()) {
            char next = pattern.charAt(position++);
            if (next == '%' && position < pattern.length()) {
                appendSpecifier(pattern.charAt(position++));
            } else {
                builder.appendLiteral(next);
            }
        }
    }

    private void appendSpecifier(char specifier) throws CommandException {
        switch (specifier) {
            case 'Y' -> number(ChronoField.YEAR, 4);
            case 'G' -> number(IsoFields.WEEK_BASED_YEAR, 4);
            case 'y' -> builder.appendValueReduced(ChronoField.YEAR, 2, 2, 1969);
            case 'm' -> number(ChronoField.MONTH_OF_YEAR, 2);
            case 'V' -> number(IsoFields.WEEK_OF_WEEK_BASED_YEAR, 2);
            case 'd' -> number(ChronoField.DAY_OF_MONTH, 2);
            case 'e' -> padded(ChronoField.DAY_OF_MONTH);
            case 'j' -> number(ChronoField.DAY_OF_YEAR, 3);
            case 'u' -> number(ChronoField.DAY_OF_WEEK, 1);
            case 'H' -> number(ChronoField.HOUR_OF_DAY, 2);
            case 'k' -> padded(ChronoField.HOUR_OF_DAY);
            case 'I' -> number(ChronoField.CLOCK_HOUR_OF_AMPM, 2);
            case 'l' -> padded(ChronoField.CLOCK_HOUR_OF_AMPM);
            case 'M' -> number(ChronoField.MINUTE_OF_HOUR, 2);
            case 'S' -> number(ChronoField.SECOND_OF_MINUTE, 2);
            case 's' -> builder.appendValue(ChronoField.INSTANT_SECONDS);
            case 'a', 'A' -> name("EEE", specifier == 'A');
            case 'b', 'h', 'B' -> name("MMM", specifier == 'B');
            case 'p' -> builder.appendPattern("a");
            case 'z' -> builder.appendPattern(isParsing ? "[xxx][XX][X]" : "xx");
            case 'Z' -> builder.appendPattern(isParsing ? "['GMT']['UTC']" : "'GMT'");
            case 'F' -> append("%Y-%m-%d");
            case 'D', 'x' -> append("%m/%d/%y");
            case 'T', 'X' -> append("%H:%M:%S");
            case 'R' -> append("%H:%M");
            case 'r' -> append("%I:%M:%S %p");
            case 'c' -> append("%a %b %e %T %Y");
            case 'n' -> builder.appendLiteral('\n');
            case 't' -> builder.appendLiteral('\t');
            case '%' -> builder.appendLiteral('%');
            default ->
                throw CommandException.limit(
                        "Time format specifier '" + Strings.encode("%" + specifier) + "' is not supported");
        }
    }

    /** Leading zeros are printed, and are optional when parsing. */
    private void number(TemporalField field, int digits) {
        if (isParsing) {
            // A section of its own keeps the parser from reserving digits for the next number.
            builder.append(new DateTimeFormatterBuilder()
                    .appendValue(field, 1, digits, SignStyle.NOT_NEGATIVE)
                    .toFormatter(Locale.US));
        } else {
            builder.appendValue(field, digits, 19, SignStyle.NORMAL);
        }
    }

    private void padded(TemporalField field) {
        if (isParsing) {
            builder.appendPattern("[ ]");
            number(field, 2);
        } else {
            builder.padNext(2).appendValue(field);
        }
    }

    /** Either form of a name is parsed. */
    private void name(String abbreviated, boolean isFull) {
        String full = abbreviated + abbreviated.charAt(0);
        String printed = isFull ? full : abbreviated;
        builder.appendPattern(isParsing ? "[" + full + "][" + abbreviated + "]" : printed);
    }
}
