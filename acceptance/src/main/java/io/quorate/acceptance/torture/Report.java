package io.quorate.acceptance.torture;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.quorate.acceptance.torture.client.HistoryVerdict;
import io.quorate.acceptance.torture.fault.FaultReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The result of a torture run, and the content of {@code report.json}.
 *
 * @param command the command that repeats the run
 * @param network how the nodes were connected
 * @param longestPauseMillis the longest scheduling stall of this process, which shows an overloaded machine
 * @param operations operation counts by type and outcome
 * @param strikes the injected faults
 * @param notMade the fault types that were selected but never injected, with the reasons
 * @param backup present if the run included a backup
 * @param verdict whether the history is linearizable
 * @param data the cluster directory, which contains the logs
 * @param history the history file
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
record Report(
        long seed,
        String command,
        String network,
        long longestPauseMillis,
        Map<String, Map<String, Long>> operations,
        List<FaultReport> strikes,
        Map<String, String> notMade,
        Optional<BackupReport> backup,
        @JsonProperty("linearizability") HistoryVerdict verdict,
        List<String> violations,
        String data,
        String history) {
    private static final long NOTABLE_PAUSE_MILLIS = 500;

    @JsonProperty("clean")
    boolean isClean() {
        return violations.isEmpty();
    }

    /** Returns the unavailability of partitions by fault type. */
    @JsonProperty
    Map<String, Percentiles> unavailability() {
        return strikes.stream()
                .collect(Collectors.groupingBy(
                        FaultReport::kind,
                        TreeMap::new,
                        Collectors.flatMapping(
                                fault -> fault.unavailableMillis().values().stream(),
                                Collectors.collectingAndThen(Collectors.toList(), Percentiles::of))));
    }

    @JsonProperty("faults")
    Map<String, Long> countsByType() {
        return strikes.stream().collect(Collectors.groupingBy(FaultReport::kind, TreeMap::new, Collectors.counting()));
    }

    String text() {
        List<String> lines = new ArrayList<>();
        lines.add("seed " + seed + ", network: " + network);
        operations.forEach((call, outcomes) -> lines.add("%-10s %s".formatted(call, counts(outcomes))));
        lines.addAll(unavailabilityLines());
        notMade.forEach((kind, why) -> lines.add("skipped fault " + kind + ": " + why));
        if (longestPauseMillis > NOTABLE_PAUSE_MILLIS) {
            lines.add(
                    "the machine stalled for up to " + longestPauseMillis + " ms: it has too little CPU for this test");
        }
        backup.ifPresent(each -> lines.addAll(each.lines()));
        lines.add("history: " + verdict.summary());
        violations.forEach(violation -> lines.add("VIOLATION: " + violation));
        lines.add(isClean() ? "No violations found." : "Violations: " + violations.size() + ".");
        lines.add("history " + history + ", logs " + data + "/<id>/log.txt");
        if (!isClean()) {
            lines.add("To reproduce: " + command);
        }
        return String.join(System.lineSeparator(), lines);
    }

    private static String counts(Map<String, Long> outcomes) {
        return outcomes.entrySet().stream()
                .map(outcome -> outcome.getValue() + " " + outcome.getKey())
                .collect(Collectors.joining(", "));
    }

    private List<String> unavailabilityLines() {
        List<String> lines = new ArrayList<>();
        lines.add("%-18s %6s %9s %9s %9s %9s".formatted("fault", "count", "samples", "p50 ms", "p99 ms", "max ms"));
        Map<String, Long> times = countsByType();
        unavailability()
                .forEach((kind, percentiles) -> lines.add("%-18s %6d %9d %9d %9d %9d"
                        .formatted(
                                kind,
                                times.getOrDefault(kind, 0L),
                                percentiles.samples(),
                                percentiles.p50Millis(),
                                percentiles.p99Millis(),
                                percentiles.maxMillis())));
        return lines;
    }
}
