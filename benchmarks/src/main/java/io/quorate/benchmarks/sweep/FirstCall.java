package io.quorate.benchmarks.sweep;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/**
 * The time of a sample's first call in both stores.
 *
 * @param valkeyMillis empty if Valkey lacks the call, which then has no goal
 */
public record FirstCall(String call, String size, double millis, OptionalDouble valkeyMillis) {
    /** From the launch of a node to its first calls. */
    public static final Duration DELAY = Duration.ofSeconds(20);

    private static final double MAX_RATIO = 5;
    private static final double ALLOWANCE_MILLIS = 30;

    private double goalMillis() {
        return MAX_RATIO * valkeyMillis.orElse(0) + ALLOWANCE_MILLIS;
    }

    private boolean missesGoal() {
        return valkeyMillis.isPresent() && millis > goalMillis();
    }

    /** Returns a table with the worst call first, and a summary. */
    public static String report(List<FirstCall> calls) {
        return calls.stream()
                        .sorted(Comparator.comparingDouble(call -> -call.millis / call.goalMillis()))
                        .map(FirstCall::text)
                        .collect(Collectors.joining(
                                "\n",
                                "| First call | Size | Quorate, ms | Valkey, ms | Goal, ms |\n|---|---|---|---|---|\n",
                                "\n\n"))
                + "Of %d first calls that both stores have, %d, in bold, miss their goal."
                        .formatted(
                                calls.stream()
                                        .filter(call -> call.valkeyMillis.isPresent())
                                        .count(),
                                calls.stream().filter(FirstCall::missesGoal).count());
    }

    private String text() {
        return String.format(
                Locale.ROOT,
                "| `%s` | %s | " + (missesGoal() ? "**%.1f**" : "%.1f")
                        + (valkeyMillis.isPresent() ? " | %.1f | %.0f |" : " | | |"),
                call,
                size,
                millis,
                valkeyMillis.orElse(0),
                goalMillis());
    }
}
