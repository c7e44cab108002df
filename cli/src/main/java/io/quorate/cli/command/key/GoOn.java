package io.quorate.cli.command.key;

import io.quorate.cli.command.ShellLine;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** The command line that goes on with a watch or a scan from a position. */
final class GoOn {
    private static final String FROM = "--from";
    private static final String LIMIT = "--limit";

    /** What comes after it is no option. */
    private static final String END_OF_OPTIONS = "--";

    private GoOn() {}

    /** The words of the command before, the verb first, with another position and quoted for a shell. */
    static String command(List<String> words, String position) {
        return command(words, position, OptionalLong.empty());
    }

    /**
     * The words of the command before with another position and another limit.
     *
     * @param left how many there are still to be, if that was limited
     */
    static String command(List<String> words, String position, OptionalLong left) {
        List<String> options = new ArrayList<>(List.of(FROM, position));
        left.ifPresent(limit -> options.addAll(List.of(LIMIT, Long.toString(limit))));
        List<String> again = without(left.isPresent() ? Set.of(FROM, LIMIT) : Set.of(FROM), words);
        again.addAll(1, options);
        return "quorate " + ShellLine.of(again);
    }

    private static List<String> without(Set<String> options, List<String> words) {
        List<String> others = new ArrayList<>();
        Iterator<String> each = words.iterator();
        boolean beforeEnd = true;
        while (each.hasNext()) {
            String word = each.next();
            beforeEnd &= !word.equals(END_OF_OPTIONS);
            if (beforeEnd && options.contains(word)) {
                each.next();
            } else if (!beforeEnd || options.stream().noneMatch(option -> word.startsWith(option + "="))) {
                others.add(word);
            }
        }
        return others;
    }
}
