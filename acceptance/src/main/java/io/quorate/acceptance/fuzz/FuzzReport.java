package io.quorate.acceptance.fuzz;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts the requests, responses and violations of a fuzz run. Its fields are the JSON report. Thread-safe. */
@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
final class FuzzReport {
    private static final int MAX_SHOWN = 20;
    private static final int MAX_SHOWN_CHARS = 4_000;

    final long seed;

    /** Request counts by kind. */
    private final Map<String, Long> requests = new TreeMap<>();

    /** Response counts by status. */
    private final Map<Integer, Long> answers = new TreeMap<>();

    /** The first of {@link #violationCount}. */
    private final List<String> violations = new ArrayList<>();

    private long violationCount;
    private long sent;
    private long connections;
    private double seconds;

    FuzzReport(long seed) {
        this.seed = seed;
    }

    /** Returns the number of requests so far. */
    synchronized long add(Burst burst, Received received) {
        connections++;
        sent += burst.requests();
        requests.merge(burst.kind().name().toLowerCase(Locale.ROOT), (long) burst.requests(), Long::sum);
        received.responses().forEach(response -> answers.merge(response.status(), 1L, Long::sum));
        return sent;
    }

    synchronized void violation(String what) {
        violationCount++;
        if (violations.size() < MAX_SHOWN) {
            violations.add(what.length() <= MAX_SHOWN_CHARS ? what : what.substring(0, MAX_SHOWN_CHARS) + "…");
        }
    }

    synchronized long sent() {
        return sent;
    }

    synchronized boolean isClean() {
        return violationCount == 0;
    }

    /** Records the duration of the run, and returns the report as text. */
    synchronized String finish(long nanos) {
        seconds = nanos / 1e9;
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
