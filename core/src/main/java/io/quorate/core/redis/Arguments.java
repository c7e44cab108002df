package io.quorate.core.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The arguments of a command, like {@code argv} in Redis; index 0 is the command name.
 *
 * @param size see {@link #bytes}
 */
public record Arguments(List<Bytes> argv, int size) implements AtomicCommand {
    private static final int MAX_DIGITS = 19;

    public Arguments(List<Bytes> argv) {
        this(argv, sizeOf(argv));
    }

    /** Returns an immutable list that is a single object, which {@link List#of} does only up to two elements. */
    public static List<Bytes> listOf(Bytes name, Bytes key, Bytes value) {
        return new AbstractList<>() {
            @Override
            public Bytes get(int index) {
                return Objects.checkIndex(index, 3) == 0 ? name : index == 1 ? key : value;
            }

            @Override
            public int size() {
                return 3;
            }
        };
    }

    public int count() {
        return argv.size();
    }

    private static int sizeOf(List<Bytes> argv) {
        long sum = 0;
        for (int index = 0; index < argv.size(); index++) {
            sum += argv.get(index).length() + Integer.BYTES;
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
        return argv.get(index);
    }

    public List<Bytes> from(int index) {
        return argv.subList(index, argv.size());
    }

    /** Returns the command name in lower case, as in Redis error messages. */
    public String name() {
        return argv.getFirst().toString().toLowerCase(Locale.ROOT);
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
}
