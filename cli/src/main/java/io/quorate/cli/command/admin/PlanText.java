package io.quorate.cli.command.admin;

import io.quorate.cli.command.Output;
import io.quorate.http.controller.AdminApi.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the response of {@code /admin/plan}. */
final class PlanText {
    /** The maximum number of partitions listed in one line. The JSON output has all of them. */
    private static final int MAX_LISTED = 32;

    private PlanText() {}

    static void print(Plan plan, Output out) {
        out.print(of(plan), plan);
    }

    static String of(Plan plan) {
        List<String> lines = new ArrayList<>();
        lines.add(plan.steps().size() + " of " + plan.partitions() + " partitions would change: "
                + work(plan.bytes(), plan.millis()) + ".");
        replicas(plan, Plan.Step::from).ifPresent(counts -> lines.add("Replicas removed from: " + counts));
        replicas(plan, Plan.Step::to).ifPresent(counts -> lines.add("Replicas added to: " + counts));
        List<String> blocked = Stream.of(
                        blocked(plan, "wait-for-copy", "a replica is copied"),
                        blocked(plan, "wait-for-workers", "more workers join"),
                        blocked(plan, "wait-for-return", "lost workers return, or 'quorate salvage' abandons them"))
                .flatMap(Optional::stream)
                .toList();
        lines.addAll(blocked);
        lines.add(
                blocked.isEmpty()
                        ? "All keys would stay writable."
                        : "'quorate map KEY' shows the partition of a key.");
        List<Integer> underReplicated = where(plan, step -> step.lacking() > 0);
        if (!underReplicated.isEmpty()) {
            lines.add("Replicas would be missing in " + partitions(underReplicated) + ".");
        }
        lines.add("Nothing was changed.");
        return String.join(System.lineSeparator(), lines);
    }

    private static Optional<String> replicas(Plan plan, Function<Plan.Step, List<String>> workers) {
        Map<String, Integer> counts = new TreeMap<>();
        plan.steps().forEach(step -> workers.apply(step).forEach(id -> counts.merge(id, 1, Integer::sum)));
        return counts.entrySet().stream()
                .map(count -> count.getKey() + " (" + count.getValue() + ")")
                .reduce((some, next) -> some + ", " + next);
    }

    private static Optional<String> blocked(Plan plan, String writes, String until) {
        return Optional.of(where(plan, step -> step.writes().equals(writes)))
                .filter(found -> !found.isEmpty())
                .map(found -> "About " + Math.ceilDiv(100 * found.size(), plan.partitions())
                        + " % of the keys could not be written until " + until + ": " + partitions(found) + ".");
    }

    private static List<Integer> where(Plan plan, Predicate<Plan.Step> test) {
        return plan.steps().stream().filter(test).map(Plan.Step::partition).toList();
    }

    static String partitions(List<Integer> numbers) {
        String listed = numbers.stream().limit(MAX_LISTED).map(String::valueOf).collect(Collectors.joining(", "));
        return (numbers.size() == 1 ? "partition " : "partitions ")
                + listed
                + (numbers.size() > MAX_LISTED ? " and " + (numbers.size() - MAX_LISTED) + " more" : "");
    }

    static String work(long bytes, long millis) {
        long seconds = Math.ceilDiv(millis, 1_000);
        String duration = seconds < 120 ? seconds + " s" : Math.ceilDiv(seconds, 60) + " min";
        return String.format(Locale.ROOT, "%,.1f MB to copy, about %s", bytes / 1e6, duration);
    }
}
