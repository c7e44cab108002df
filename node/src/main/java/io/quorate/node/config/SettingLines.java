package io.quorate.node.config;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses lines such as {@code WRITE_QUORUM=2}, with the quotes, comments and backslashes of systemd, Docker, shells and
 * Java properties. Syntax that these interpret differently is rejected.
 */
public final class SettingLines {
    private static final Pattern IGNORED = Pattern.compile("\\s*([#!;].*)?");
    private static final Pattern ASSIGNMENT =
            Pattern.compile("\\s*(?:export\\s+)?([A-Za-z][A-Za-z0-9_.-]*)(?:\\s*[=:]\\s*|\\s+|$)(.*)", Pattern.DOTALL);
    private static final Pattern IN_SINGLE_QUOTES = Pattern.compile("'([^']*)'(?:\\s*|\\s+#.*)");
    private static final Pattern IN_DOUBLE_QUOTES = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"(?:\\s*|\\s+#.*)");
    private static final Pattern TRAILING_COMMENT = Pattern.compile("(^|\\s+)#.*");
    private static final Pattern CONTINUED = Pattern.compile("(?:[^\\\\]|\\\\.)*\\\\");
    private static final Pattern UNICODE_ESCAPE = Pattern.compile("\\\\u[0-9a-fA-F]{4}");
    private static final Pattern VARIABLE = Pattern.compile("(?<!\\\\)\\$[A-Za-z_{(]");
    private static final Pattern UNESCAPED_QUOTE = Pattern.compile("(?<!\\\\)[\"']");
    private static final Pattern ESCAPED_SYMBOL = Pattern.compile("\\\\([^A-Za-z0-9])");

    private SettingLines() {}

    /**
     * One assignment.
     *
     * @param number the line on which it starts, counted from 1
     */
    public record Line(int number, String name, String value) {}

    /** Returns the assignments in file order. */
    public static List<Line> read(String text) throws AmbiguousLineException {
        List<String> lines = text.lines().toList();
        List<Line> read = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            int number = i + 1;
            String line = lines.get(i);
            if (IGNORED.matcher(line).matches()) {
                continue;
            }
            while (CONTINUED.matcher(line).matches() && i + 1 < lines.size()) {
                String next = lines.get(++i).strip();
                if (isSetting(next)) {
                    throw new AmbiguousLineException(
                            number, "ends with a backslash, but the next line is another setting");
                }
                line = line.substring(0, line.length() - 1) + next;
            }
            Matcher assignment = ASSIGNMENT.matcher(line);
            if (!assignment.matches()) {
                throw new AmbiguousLineException(number, "is not of the form NAME=value");
            }
            read.add(new Line(
                    number,
                    assignment.group(1),
                    value(number, assignment.group(2).strip())));
        }
        return read;
    }

    private static boolean isSetting(String line) {
        Matcher assignment = ASSIGNMENT.matcher(line);
        return assignment.matches() && Setting.forFileKey(assignment.group(1)).isPresent();
    }

    private static String value(int number, String raw) throws AmbiguousLineException {
        Matcher singleQuoted = IN_SINGLE_QUOTES.matcher(raw);
        if (singleQuoted.matches()) {
            return singleQuoted.group(1);
        }
        Matcher doubleQuoted = IN_DOUBLE_QUOTES.matcher(raw);
        String text = doubleQuoted.matches()
                ? doubleQuoted.group(1)
                : TRAILING_COMMENT.matcher(raw).replaceFirst("");
        if (!doubleQuoted.matches() && UNESCAPED_QUOTE.matcher(text).find()) {
            throw new AmbiguousLineException(number, "has a quote inside its value");
        }
        if (VARIABLE.matcher(text).find()) {
            throw new AmbiguousLineException(number, "refers to a variable, which only a shell would expand");
        }
        if (UNICODE_ESCAPE.matcher(text).find()) {
            throw new AmbiguousLineException(number, "has a Unicode escape, which only some programs decode");
        }
        return ESCAPED_SYMBOL.matcher(text).replaceAll("$1");
    }

    /** A line that different programs would interpret differently. */
    public static final class AmbiguousLineException extends Exception {
        AmbiguousLineException(int number, String what) {
            super("line " + number + " " + what + "; write the literal value in single quotes");
        }
    }
}
