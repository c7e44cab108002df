package io.quorate.cli.command.backup;

import io.quorate.platform.failure.CommandFailedException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses a timestamp in the formats that {@code date}, databases and logs print. */
final class Timestamps {
    private static final String TIME =
            "(?<time>\\d\\d?:\\d\\d(?::\\d\\d)?)(?:(?<=:\\d\\d:\\d\\d)[.,](?<fraction>\\d{0,9}))?(?:"
                    + " (?<half>[AP]M)\\b)?";
    private static final String WEEKDAY = "(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun),? )?";
    private static final String DAY = "(?<day>\\d\\d?)";
    private static final String MONTH = "(?<month>[A-Z]{3})";
    private static final String YEAR = "(?<year>\\d{4})";
    private static final String ZONE = "(?: ?(?<zone>[-+A-Z].*))?";

    /** ISO 8601 and SQL; RFC 5322; {@code date} in the C and British locales; Git. */
    private static final List<Pattern> FORMATS = Stream.of(
                    YEAR + "-(?<month>\\d\\d)-" + DAY + "[T ]" + TIME + ZONE,
                    WEEKDAY + DAY + " " + MONTH + " " + YEAR + " " + TIME + ZONE,
                    WEEKDAY + MONTH + " " + DAY + " " + TIME + ZONE + " " + YEAR,
                    WEEKDAY + DAY + " " + MONTH + " " + TIME + ZONE + " " + YEAR,
                    WEEKDAY + MONTH + " " + DAY + " " + TIME + " " + YEAR + ZONE)
            .map(format -> Pattern.compile(format, Pattern.CASE_INSENSITIVE))
            .toList();

    private static final Pattern UNIX_SECONDS = Pattern.compile("@(\\d{1,11}(?:\\.\\d{1,9})?)");

    /** Go prints the zone's abbreviation after the offset. */
    private static final Pattern OFFSET = Pattern.compile("([-+][\\d:]+)(?: [-+\\w]+)?");

    private static final DateTimeFormatter FIELDS = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .appendPattern("uuuu [MMM][MM] d [h:mm[:ss] a][H:mm[:ss]]")
            .toFormatter(Locale.US)
            .withResolverStyle(ResolverStyle.STRICT);
    private static final DateTimeFormatter ABBREVIATION = DateTimeFormatter.ofPattern("zzz", Locale.US);

    private Timestamps() {}

    /**
     * @param flag the option name, for error messages
     * @param local this machine's time zone. Abbreviations such as CST are ambiguous, so only those of this zone are
     *     accepted
     */
    static Instant parse(String flag, String text, ZoneId local) throws CommandFailedException {
        String spaced = text.strip().replaceAll("\\h+", " ");
        Matcher seconds = UNIX_SECONDS.matcher(spaced);
        if (seconds.matches()) {
            return Instant.ofEpochMilli(
                    new BigDecimal(seconds.group(1)).movePointRight(3).longValue());
        }
        try {
            Matcher groups = FORMATS.stream()
                    .map(format -> format.matcher(spaced))
                    .filter(Matcher::matches)
                    .findFirst()
                    .orElseThrow(() -> new DateTimeException("it is not a date and time in a known format"));
            LocalDateTime time = dateTime(groups);
            return time.toInstant(offset(groups, time, local));
        } catch (DateTimeException invalid) {
            throw CommandFailedException.usage(flag + " is '" + text + "': " + invalid.getMessage()
                    + ". Examples: 2026-12-20T10:15:00Z, '2026-12-20 11:15:00 +0100', or the output of 'date -u'.");
        }
    }

    private static LocalDateTime dateTime(Matcher groups) {
        String fields =
                String.join(" ", groups.group("year"), groups.group("month"), groups.group("day"), groups.group("time"))
                        + (groups.group("half") == null ? "" : " " + groups.group("half"));
        String fraction = Optional.ofNullable(groups.group("fraction")).orElse("");
        try {
            return LocalDateTime.parse(fields, FIELDS)
                    .withNano(new BigDecimal("0." + fraction).movePointRight(9).intValue());
        } catch (DateTimeException invalid) {
            throw new DateTimeException("there is no such date or time of day", invalid);
        }
    }

    private static ZoneOffset offset(Matcher groups, LocalDateTime time, ZoneId local) {
        String zone = groups.group("zone");
        if (zone == null) {
            throw new DateTimeException("it has no time zone");
        }
        Matcher numeric = OFFSET.matcher(zone);
        if (numeric.matches()) {
            return ZoneOffset.of(numeric.group(1));
        }
        if (Stream.of("Z", "UTC", "GMT").anyMatch(zone::equalsIgnoreCase)) {
            return ZoneOffset.UTC;
        }
        List<ZoneOffset> offsets = zone.contains("/")
                ? ZoneId.of(zone).getRules().getValidOffsets(time)
                : local.getRules().getValidOffsets(time).stream()
                        .filter(each ->
                                zone.equalsIgnoreCase(ABBREVIATION.format(ZonedDateTime.ofStrict(time, each, local))))
                        .toList();
        if (offsets.size() != 1) {
            throw new DateTimeException(
                    "'" + zone + "' does not identify one offset from UTC, so give the offset instead");
        }
        return offsets.getFirst();
    }
}
