package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The arguments of a command, like {@code argv} in Redis; index 0 is the command name.
 *
 * <p>They are kept in an array, because lists of many classes arrive here, and each access would be an interface call.
 */
public final class Arguments implements AtomicCommand {
    private static final int MAX_DIGITS = 19;

    private final Bytes[] argv;
    private final int size;

    public Arguments(List<Bytes> argv) {
        this(argv.toArray(new Bytes[argv.size()]));
    }

    /** The caller must not modify the array afterwards. */
    public Arguments(Bytes[] argv) {
        this.argv = argv;
        this.size = sizeOf(argv);
    }

    /** Returns a view, which the caller must not modify. */
    public List<Bytes> argv() {
        return Arrays.asList(argv);
    }

    public int count() {
        return argv.length;
    }

    private static int sizeOf(Bytes[] argv) {
        long sum = 0;
        for (Bytes argument : argv) {
            sum += argument.length() + Integer.BYTES;
        }
        return Math.clamp(sum, 0, Integer.MAX_VALUE);
    }

    @Override
    public long bytes() {
        return size;
    }

    @Override
    public long argumentCount() {
        return count();
    }

    @Override
    public List<Arguments> commands() {
        return List.of(this);
    }

    @Override
    public Map<Bytes, Revision> watched() {
        return Map.of();
    }

    @Override
    public long memoryBytes() {
        return size + (count() + 1L) * Reply.ELEMENT_BYTES;
    }

    public Bytes at(int index) {
        return argv[index];
    }

    public List<Bytes> from(int index) {
        return argv().subList(index, argv.length);
    }

    /** Returns the command name in lower case, as in Redis error messages. */
    public String name() {
        return argv[0].toString().toLowerCase(Locale.ROOT);
    }

    /** Returns an argument as an upper-case keyword. */
    public String keyword(int index) {
        return keyword(at(index));
    }

    public static String keyword(Bytes given) {
        return new String(given.toArray(), StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
    }

    /** Parses a 64-bit integer without a plus sign or leading zeros. */
    public long integer(int index) throws CommandException {
        return number(at(index)).orElseThrow(Errors::notAnInteger);
    }

    /** Like {@link #integer}, with its own error for a smaller number. */
    public long integerAtLeast(int index, long min, String error) throws CommandException {
        return integerBetween(index, min, Long.MAX_VALUE, error);
    }

    /** Like {@link #integer}, with its own error for a number outside the inclusive range. */
    public long integerBetween(int index, long min, long max, String error) throws CommandException {
        long number = integer(index);
        if (number < min || number > max) {
            throw new CommandException(error);
        }
        return number;
    }

    public static Optional<Long> number(Bytes given) {
        boolean isNegative = given.length() > 1 && given.at(0) == '-';
        int first = isNegative ? 1 : 0;
        if (given.isEmpty() || given.length() - first > MAX_DIGITS || (given.length() > 1 && given.at(first) == '0')) {
            return Optional.empty();
        }
        long magnitude = 0;
        for (int index = first; index < given.length(); index++) {
            if (given.at(index) < '0' || given.at(index) > '9') {
                return Optional.empty();
            }
            magnitude = 10 * magnitude + given.at(index) - '0';
        }
        // The magnitude fits into 64 bits, so a number that is out of range has the wrong sign.
        long number = isNegative ? -magnitude : magnitude;
        return (number < 0) == isNegative ? Optional.of(number) : Optional.empty();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Arguments that && Arrays.equals(argv, that.argv);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(argv);
    }

    @Override
    public String toString() {
        return Arrays.toString(argv);
    }
}
