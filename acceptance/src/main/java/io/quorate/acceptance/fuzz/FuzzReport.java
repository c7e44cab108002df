package io.quorate.acceptance.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The result of a fuzz run.
 *
 * @param requests request counts by kind
 * @param answers response counts by status
 * @param violationCount the total, of which {@code violations} lists only the first
 */
record FuzzReport(
        long seed,
        long sent,
        long connections,
        double seconds,
        Map<String, Long> requests,
        Map<Integer, Long> answers,
        long violationCount,
        List<String> violations) {
    boolean isClean() {
        return violationCount == 0;
    }

    String text() {
        List<String> lines = new ArrayList<>();
        lines.add("seed %d: %d requests over %d connections in %.0f s".formatted(seed, sent, connections, seconds));
        lines.add("requests  " + counts(requests));
        lines.add("responses " + counts(answers));
        violations.forEach(violation -> lines.add("VIOLATION: " + violation));
        lines.add(isClean() ? "No violations found." : "Violations: " + violationCount + ".");
        return String.join(System.lineSeparator(), lines);
    }

    private static String counts(Map<?, Long> counts) {
        return counts.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining(", "));
    }
}
