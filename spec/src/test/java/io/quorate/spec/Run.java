package io.quorate.spec;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** TLC's output for a model, and the file that holds it. */
record Run(Path file, String output) {
    private static final Pattern VIOLATED = Pattern.compile("Error: Invariant (\\w+) is violated");
    private static final Pattern STATE = Pattern.compile("(?m)^State (\\d+): ");
    private static final Pattern DEPTH = Pattern.compile("The depth of the complete state graph search is (\\d+)\\.");
    private static final Pattern DISTINCT =
            Pattern.compile("states generated, (\\d+) distinct states found, \\d+ states");

    /** Whether every reachable state was seen and all invariants hold in each. */
    boolean holds() {
        return output.contains("Model checking completed. No error has been found.");
    }

    Optional<String> violated() {
        return VIOLATED.matcher(output).results().map(hit -> hit.group(1)).findFirst();
    }

    /** Returns the length of the counterexample, or else the depth of the state graph. */
    int depth() {
        return last(holds() ? DEPTH : STATE);
    }

    /** Returns what {@code Healing.tla} reports as possible after the loss of these workers. */
    String after(String lost) {
        if (printed("heals", lost)) {
            return "heals";
        }
        return printed("serves", lost) ? "serves" : "waits";
    }

    private boolean printed(String word, String lost) {
        return output.contains("<<\"" + word + "\", {" + lost + "}>>");
    }

    int distinctStates() {
        return last(DISTINCT);
    }

    private int last(Pattern pattern) {
        return pattern.matcher(output)
                .results()
                .reduce((first, second) -> second)
                .map((MatchResult hit) -> Integer.parseInt(hit.group(1)))
                .orElse(0);
    }
}
