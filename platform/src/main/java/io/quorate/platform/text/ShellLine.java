package io.quorate.platform.text;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats a command line that can be pasted into a shell. */
public final class ShellLine {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=,@%+-]+");

    private ShellLine() {}

    /** Joins the arguments, quoting them where necessary. */
    public static String of(Collection<String> args) {
        return args.stream().map(ShellLine::quoted).collect(Collectors.joining(" "));
    }

    public static String of(String... args) {
        return of(List.of(args));
    }

    private static String quoted(String arg) {
        return PLAIN.matcher(arg).matches() ? arg : "'" + arg.replace("'", "'\\''") + "'";
    }
}
