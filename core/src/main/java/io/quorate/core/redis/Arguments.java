package io.quorate.core.redis;

import io.quorate.api.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The arguments of a command; index 0 is the command name. */
public record Arguments(List<Bytes> words) {
    private static final int MAX_NUMBER_BYTES = 20;

    public int count() {
        return words.size();
    }

    public Bytes at(int index) {
        return words.get(index);
    }

    public List<Bytes> from(int index) {
        return words.subList(index, words.size());
    }

    /** Returns the command name in lower case, as in Redis error messages. */
    public String name() {
        return words.getFirst().toString().toLowerCase(Locale.ROOT);
    }

    /** Returns an argument as an upper-case keyword. */
    public String word(int index) {
        return word(at(index));
    }

    public static String word(Bytes given) {
        return new String(given.toArray(), StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
    }

    /** Parses a 64-bit integer without a plus sign or leading zeros. */
    public long integer(int index) throws CommandException {
        return number(at(index)).orElseThrow(Errors::notAnInteger);
    }

    public static Optional<Long> number(Bytes given) {
        if (given.isEmpty() || given.length() > MAX_NUMBER_BYTES) {
            return Optional.empty();
        }
        String text = new String(given.toArray(), StandardCharsets.ISO_8859_1);
        try {
            long number = Long.parseLong(text);
            return Long.toString(number).equals(text) ? Optional.of(number) : Optional.empty();
        } catch (NumberFormatException notOne) {
            return Optional.empty();
        }
    }
}
