package io.quorate.acceptance.fuzz;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Counts requests, responses and violations. Thread-safe. */
final class FuzzStatistics {
    private static final int MAX_SHOWN = 20;
    private static final int MAX_SHOWN_CHARS = 4_000;

    private final Map<String, Long> requests = new TreeMap<>();
    private final Map<Integer, Long> answers = new TreeMap<>();
    private final List<String> violations = new ArrayList<>();
    private long sent;
    private long connections;
    private long violationCount;

    /** @param problems the violations in the received bytes */
    synchronized void add(Burst burst, Received received, List<String> problems) {
        connections++;
        sent += burst.requests();
        requests.merge(burst.kind().name().toLowerCase(Locale.ROOT), (long) burst.requests(), Long::sum);
        RawResponse.parse(received.bytes())
                .responses()
                .forEach(response -> answers.merge(response.status(), 1L, Long::sum));
        problems.forEach(problem -> violation("burst " + burst.number() + ", " + problem + "\nto "
                + new String(burst.bytes(), StandardCharsets.ISO_8859_1)));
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

    synchronized FuzzReport report(long seed, double seconds) {
        return new FuzzReport(
                seed,
                sent,
                connections,
                seconds,
                new TreeMap<>(requests),
                new TreeMap<>(answers),
                violationCount,
                List.copyOf(violations));
    }
}
