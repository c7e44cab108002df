package io.quorate.cli.command.admin;

import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.client.RequestFailedException;
import io.quorate.cli.command.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The answer of {@code /admin/plan} for people. */
final class PlanText {
    /** How many partitions a line names; JSON has all. */
    private static final int MAX_NAMED = 32;

    private PlanText() {}

    static JsonNode ask(ClusterClient client, String parameter, String value) throws RequestFailedException {
        return client.controller("/admin/plan?" + parameter + "=" + ClusterClient.encoded(value));
    }

    static void print(JsonNode plan, Output out) {
        out.print(of(plan), plan);
    }

    static String of(JsonNode plan) {
        List<String> lines = new ArrayList<>();
        lines.add(plan.path("steps").size() + " of " + plan.path("partitions") + " partitions would change: "
                + work(plan.path("bytes").asLong(0), plan.path("millis").asLong(0)) + ".");
        replicas(plan, "from").ifPresent(counts -> lines.add("Replicas taken from: " + counts));
        replicas(plan, "to").ifPresent(counts -> lines.add("Replicas given to: " + counts));
        List<String> waits = Stream.of(
                        waiting(plan, "wait-for-copy", "a replica is copied"),
                        waiting(plan, "wait-for-workers", "further workers join"),
                        waiting(plan, "wait-for-return", "lost workers return, or 'quorate salvage' gives them up"))
                .flatMap(Optional::stream)
                .toList();
        lines.addAll(waits);
        lines.add(
                waits.isEmpty()
                        ? "Every key could be written meanwhile."
                        : "'quorate map KEY' names the partition of a key.");
        List<String> lacking = where(plan, step -> step.path("lacking").asInt(0) > 0);
        if (!lacking.isEmpty()) {
            lines.add("Replicas would be missing in " + partitions(lacking) + ".");
        }
        lines.add("Nothing was changed.");
        return String.join(System.lineSeparator(), lines);
    }

    private static Optional<String> replicas(JsonNode plan, String side) {
        Map<String, Integer> counts = new TreeMap<>();
        plan.path("steps").forEach(step -> texts(step.path(side)).forEach(id -> counts.merge(id, 1, Integer::sum)));
        return counts.entrySet().stream()
                .map(count -> count.getKey() + " (" + count.getValue() + ")")
                .reduce((some, next) -> some + ", " + next);
    }

    private static Optional<String> waiting(JsonNode plan, String writes, String until) {
        return Optional.of(where(plan, step -> step.path("writes").asString("").equals(writes)))
                .filter(found -> !found.isEmpty())
                .map(found -> "About "
                        + Math.ceilDiv(
                                100 * found.size(), plan.path("partitions").asInt(1))
                        + " % of the keys could not be written until " + until + ": " + partitions(found) + ".");
    }

    private static List<String> where(JsonNode plan, Predicate<JsonNode> test) {
        return plan.path("steps")
                .valueStream()
                .filter(test)
                .map(step -> step.path("partition").toString())
                .toList();
    }

    static String partitions(List<String> numbers) {
        int named = Math.min(MAX_NAMED, numbers.size());
        return (named == 1 ? "partition " : "partitions ")
                + String.join(", ", numbers.subList(0, named))
                + (named < numbers.size() ? " and " + (numbers.size() - named) + " more" : "");
    }

    static String work(long bytes, long millis) {
        long seconds = Math.ceilDiv(millis, 1_000);
        return String.format(
                Locale.ROOT,
                "%,.1f MB to copy, about %s",
                bytes / 1e6,
                seconds < 120 ? seconds + " s" : Math.ceilDiv(seconds, 60) + " min");
    }

    static List<String> texts(JsonNode array) {
        return array.valueStream().map(each -> each.asString("")).toList();
    }
}
