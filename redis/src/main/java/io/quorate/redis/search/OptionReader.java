package io.quorate.redis.search;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.CommandException;
import io.quorate.redis.collection.Scores;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Reads the options of a search command from left to right, with the error messages of Redis. */
public final class OptionReader {

    private static final int MAX_NUMBER_BYTES = 400;

    private final List<Bytes> arguments;
    private int position;

    public OptionReader(List<Bytes> arguments) {
        this.arguments = arguments;
    }

    public boolean hasNext() {
        return position < arguments.size();
    }

    /** Consumes the next argument if it is this upper-case keyword, in any case. */
    public boolean accept(String keyword) {
        boolean isNext = isAhead(0, keyword);
        position += isNext ? 1 : 0;
        return isNext;
    }

    /** Whether the argument that is this far after the next one is an upper-case keyword, in any case. */
    boolean isAhead(int distance, String keyword) {
        int at = position + distance;
        return at < arguments.size()
                && arguments.get(at).length() == keyword.length()
                && Arguments.keyword(arguments.get(at)).equals(keyword);
    }

    /** Consumes the next argument if it is the name of one of the constants. */
    public <E extends Enum<E>> Optional<E> accept(Collection<E> constants) {
        for (E constant : constants) {
            if (accept(constant.name())) {
                return Optional.of(constant);
            }
        }
        return Optional.empty();
    }

    /** Fails if the next argument is one of these options of Redis, which Quorate lacks. */
    public void refuse(String... options) throws CommandException {
        for (String option : options) {
            if (accept(option)) {
                throw unsupported(option);
            }
        }
    }

    /** @param option the option that the argument belongs to, for the error message */
    public Bytes next(String option) throws CommandException {
        if (!hasNext()) {
            throw bad(option, "Expected an argument, but none provided");
        }
        return arguments.get(position++);
    }

    public <E extends Enum<E>> E constant(String option, E[] constants) throws CommandException {
        return accept(List.of(constants)).orElseThrow(() -> bad(option, "Unknown argument"));
    }

    /** Reads an integer from {@code min} to {@code max}, both inclusive. */
    public long integer(String option, long min, long max) throws CommandException {
        double number = number(option);
        if (number != Math.rint(number)) {
            throw bad(option, "Could not convert argument to expected type");
        }
        if (number < min || number > max) {
            throw bad(option, "Value is outside acceptable bounds (" + min + " to " + max + ")");
        }
        return (long) number;
    }

    public double number(String option) throws CommandException {
        double number = number(next(option));
        if (Double.isNaN(number)) {
            throw bad(option, "Could not convert argument to expected type");
        }
        return number;
    }

    /** Reads a count, and then that many arguments. */
    public List<Bytes> counted(String option) throws CommandException {
        long count = integer(option, 0, Integer.MAX_VALUE);
        if (count > arguments.size() - position) {
            throw bad(option, "Expected an argument, but none provided");
        }
        position += (int) count;
        return arguments.subList(position - (int) count, position);
    }

    /** Parses a decimal number or an infinity; NaN if it is neither. */
    public static double number(Bytes given) {
        if (given.isEmpty() || given.length() > MAX_NUMBER_BYTES) {
            return Double.NaN;
        }
        try {
            return Scores.parse(given, "") + 0.0;
        } catch (CommandException notANumber) {
            return Double.NaN;
        }
    }

    public static CommandException bad(String option, String reason) {
        return new CommandException("Bad arguments for " + option + ": " + reason);
    }

    public static CommandException unsupported(String feature) {
        return new CommandException("ERR " + feature + " is not supported");
    }
}
