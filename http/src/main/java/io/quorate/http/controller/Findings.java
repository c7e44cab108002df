package io.quorate.http.controller;

import io.quorate.http.controller.Verdict.Finding;
import io.quorate.http.controller.Verdict.Severity;
import java.util.ArrayList;
import java.util.List;

/** Collects the findings of a {@link Verdict}. */
final class Findings {
    private static final int MAX_NAMED = 5;

    private final List<Finding> all = new ArrayList<>();

    void add(String kind, Severity severity, String what, String action) {
        all.add(new Finding(kind, severity, what, action));
    }

    /** Adds one finding for all the nodes to which a condition applies, if there are any. */
    void about(List<String> ids, String kind, Severity severity, String what, String action) {
        if (!ids.isEmpty()) {
            add(kind, severity, what + ": " + named(ids), action);
        }
    }

    List<Finding> list() {
        return List.copyOf(all);
    }

    static String named(List<String> ids) {
        return String.join(", ", ids.subList(0, Math.min(MAX_NAMED, ids.size())))
                + (ids.size() > MAX_NAMED ? " and " + (ids.size() - MAX_NAMED) + " more" : "");
    }

    static String counted(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
