package io.quorate.cli.command.key;

import io.quorate.platform.text.ShellLine;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** Builds the command line that resumes a watch or a scan from a position. */
final class ResumeCommandLine {
    private static final String FROM = "--from";
    private static final String LIMIT = "--limit";

    /** Arguments after this marker are not options. */
    private static final String END_OF_OPTIONS = "--";

    private ResumeCommandLine() {}

    /**
     * Returns the original arguments, which start with the command name, with a new {@code --from} and quoted for a
     * shell.
     */
    static String of(List<String> args, String position) {
        return of(args, position, OptionalLong.empty());
    }

    /** Like {@link #of(List, String)}, but also replaces {@code --limit} if {@code remaining} is present. */
    static String of(List<String> args, String position, OptionalLong remaining) {
        List<String> options = new ArrayList<>(List.of(FROM, position));
        remaining.ifPresent(limit -> options.addAll(List.of(LIMIT, Long.toString(limit))));
        List<String> resumed = without(remaining.isPresent() ? Set.of(FROM, LIMIT) : Set.of(FROM), args);
        resumed.addAll(1, options);
        return "quorate " + ShellLine.of(resumed);
    }

    private static List<String> without(Set<String> options, List<String> args) {
        List<String> others = new ArrayList<>();
        Iterator<String> each = args.iterator();
        boolean beforeEnd = true;
        while (each.hasNext()) {
            String arg = each.next();
            beforeEnd &= !arg.equals(END_OF_OPTIONS);
            if (beforeEnd && options.contains(arg)) {
                each.next();
            } else if (!beforeEnd || options.stream().noneMatch(option -> arg.startsWith(option + "="))) {
                others.add(arg);
            }
        }
        return others;
    }
}
