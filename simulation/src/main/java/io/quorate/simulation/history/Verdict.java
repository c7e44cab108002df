package io.quorate.simulation.history;

import java.util.ArrayList;
import java.util.List;

/** Whether a history is linearizable. */
public sealed interface Verdict {
    record Linearizable() implements Verdict {}

    /**
     * The operations on a key have no linearization.
     *
     * @param key the first such key
     * @param upToNanos time of the first response that cannot be explained
     * @param prefix the longest valid order found
     * @param reached the state of the key after the prefix
     * @param stuck the operations of which one must come next, but none can
     */
    record NotLinearizable(String key, long upToNanos, List<Operation> prefix, String reached, List<Operation> stuck)
            implements Verdict {
        /** Only this many operations at the end of the prefix are printed. */
        public static final int MAX_LINES_OF_PREFIX = 20;

        public NotLinearizable {
            prefix = List.copyOf(prefix);
            stuck = List.copyOf(stuck);
        }

        public List<String> explanation() {
            List<String> lines = new ArrayList<>();
            lines.add("key %s: the history up to %d ns is not linearizable".formatted(key, upToNanos));
            int hidden = Math.max(0, prefix.size() - MAX_LINES_OF_PREFIX);
            lines.add("%d operations fit in this order%s:"
                    .formatted(prefix.size(), hidden == 0 ? "" : ", showing the last " + MAX_LINES_OF_PREFIX));
            prefix.stream().skip(hidden).forEach(operation -> lines.add("  " + operation.line()));
            lines.add("the key is then " + reached + ", and none of these can follow:");
            stuck.forEach(operation -> lines.add("  " + operation.line()));
            return lines;
        }
    }

    /**
     * The search reached its step limit, and no violation was found.
     *
     * @param key the first such key
     * @param steps placements tried
     */
    record Undecided(String key, long steps) implements Verdict {}
}
