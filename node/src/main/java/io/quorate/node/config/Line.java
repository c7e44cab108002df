package io.quorate.node.config;

import io.quorate.platform.text.Printable;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A directive with its values. Errors never quote a value, which may be a password.
 *
 * @param origin where it was given, such as {@code /etc/redis/redis.conf, line 12}
 * @param name in lower case
 */
public record Line(String origin, String name, List<String> values) {
    private static final Pattern SIZE = Pattern.compile("(\\d{1,18})([kmg]?)(b?)");

    public Line {
        values = List.copyOf(values);
    }

    /** @param problem continues a sentence that starts with the directive's name */
    public InvalidSettingsException error(String problem) {
        return new InvalidSettingsException(Printable.of(origin + ": '" + name + "' " + problem));
    }

    public String value() throws InvalidSettingsException {
        if (values.size() != 1) {
            throw error("needs one value, but has " + values.size() + "."
                    + (values.isEmpty()
                            ? " If it comes from a variable, check that the variable is set."
                            : " Quote a value that has spaces, and put a comment on a line of its own."));
        }
        return values.getFirst();
    }

    /** Returns the value in lower case. */
    public String choice(String... words) throws InvalidSettingsException {
        String word = value().toLowerCase(Locale.ROOT);
        if (!List.of(words).contains(word)) {
            throw error("must be one of " + String.join(", ", words) + ".");
        }
        return word;
    }

    public boolean isYes() throws InvalidSettingsException {
        return choice("yes", "no").equals("yes");
    }

    public int number(int min, int max) throws InvalidSettingsException {
        long number = value().matches("\\d{1,18}") ? Long.parseLong(value()) : -1;
        if (number < min || number > max) {
            throw error("must be an integer from " + min + " to " + max + ".");
        }
        return (int) number;
    }

    /** Parses a size in Redis's units, where 1k is 1000 bytes and 1kb is 1024. */
    public long bytes() throws InvalidSettingsException {
        Matcher size = SIZE.matcher(value().toLowerCase(Locale.ROOT));
        if (size.matches()) {
            int exponent = size.group(2).isEmpty() ? 0 : "kmg".indexOf(size.group(2)) + 1;
            long unit = Math.powExact(size.group(3).isEmpty() ? 1_000L : 1_024L, exponent);
            long count = Long.parseLong(size.group(1));
            if (count <= Long.MAX_VALUE / unit) {
                return count * unit;
            }
        }
        throw error("must be a size such as 1048576, 100mb or 2gb.");
    }

    public Path path(Path directory) throws InvalidSettingsException {
        try {
            return directory.resolve(value());
        } catch (InvalidPathException invalid) {
            throw error("must be a path.");
        }
    }

    /** Keeps passwords out of logs. */
    @Override
    public String toString() {
        return name + " at " + origin;
    }
}
