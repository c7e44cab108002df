package io.quorate.redis.key;

import io.quorate.api.Bytes;
import io.quorate.api.Value;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.Glob;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The options of SCAN.
 *
 * @param type the argument of the TYPE option, in lower case
 */
public record ScanOptions(Glob glob, int count, Optional<String> type) {
    private static final int DEFAULT_COUNT = 10;

    /** Some programs pass a large COUNT to get all keys in one call. */
    private static final int MAX_COUNT = 1_000_000;

    /** What {@link #cursor} returns for a number that no worker keeps a position for. */
    public static final long FOREIGN_CURSOR = -1;

    private static final Pattern INTEGER = Pattern.compile("-?\\d+");

    /** How a double prints a number of more than 10 digits. */
    private static final Pattern ROUNDED = Pattern.compile("\\d(\\.\\d+)?E\\+?[1-9]\\d{1,2}|INF(INITY)?");

    private static final int MAX_EXACT_DIGITS = 18;

    /**
     * Parses the cursor of SCAN. A program may have stored one of Redis or of an earlier release, and may have rounded it.
     */
    public static long cursor(Bytes given) throws CommandException {
        String text = given.length() > ListingCalls.MAX_CURSOR_DIGITS ? "" : Arguments.keyword(given);
        if (INTEGER.matcher(text).matches() && text.length() <= MAX_EXACT_DIGITS) {
            return Math.max(FOREIGN_CURSOR, Long.parseLong(text));
        }
        if (INTEGER.matcher(text).matches() || ROUNDED.matcher(text).matches()) {
            return FOREIGN_CURSOR;
        }
        throw new CommandException("ERR invalid cursor");
    }

    public static ScanOptions of(Arguments arguments) throws CommandException {
        Glob glob = new Glob(Bytes.utf8("*"));
        long count = DEFAULT_COUNT;
        Optional<String> type = Optional.empty();
        for (int index = 2; index < arguments.count(); index += 2) {
            switch (index + 1 < arguments.count() ? arguments.keyword(index) : "") {
                case "MATCH" -> glob = new Glob(arguments.at(index + 1));
                case "COUNT" -> count = arguments.integer(index + 1);
                case "TYPE" -> type = Optional.of(arguments.keyword(index + 1).toLowerCase(Locale.ROOT));
                default -> throw Errors.syntax();
            }
        }
        if (count < 1) {
            throw Errors.syntax();
        }
        return new ScanOptions(glob, (int) Math.min(count, MAX_COUNT), type);
    }

    /** Whether the TYPE option admits a value, which may be the summary of a collection. */
    public boolean admits(Value value) {
        return type.isEmpty() || type.get().equalsIgnoreCase(KeyCommands.typeName(value));
    }
}
