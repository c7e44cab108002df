package io.quorate.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.message.PartitionReport;
import java.util.Locale;

/** Executes a scenario's {@code expect} lines. */
final class ScenarioExpectations {
    private final ScenarioCluster cluster;

    ScenarioExpectations(ScenarioCluster cluster) {
        this.cluster = cluster;
    }

    void check(ScenarioLine words) {
        String subject = words.next();
        if (cluster.hasWorker(subject)) {
            worker(cluster.worker(subject), words);
        } else {
            outcome(subject, words.rest());
        }
    }

    /** Compares outcomes; the script may leave out the end of one. */
    private void outcome(String name, String wanted) {
        String found = cluster.result(name);
        boolean agrees = found.equals(wanted) || found.startsWith(wanted + " ");
        assertThat(agrees)
                .as("%s: wanted \"%s\", found \"%s\"", name, wanted, found)
                .isTrue();
    }

    private void worker(ScenarioWorker worker, ScenarioLine words) {
        while (words.hasNext()) {
            String aspect = words.next();
            switch (aspect) {
                case "answers" -> same(aspect, words.rest(), responses(worker));
                case "pulled" -> same(aspect, words.rest(), worker.pulled());
                case "log" -> same(aspect, words.next(), Integer.toString(worker.disk.logRecords()));
                case "entry" -> entry(worker, words.number(), words.next());
                case "stored" ->
                    same(
                            aspect,
                            words.next(),
                            Integer.toString(worker.disk
                                    .content(ScenarioCluster.PARTITION)
                                    .size()));
                case "searches" -> same(aspect, words.next(), Integer.toString(worker.searches()));
                case "remembered" -> same(aspect, words.next(), Integer.toString(worker.idempotencyRecords()));
                case "has" -> has(worker, words.next());
                case "holds" -> holds(worker, words.next());
                default -> same(aspect, words.next(), aspect(worker, aspect));
            }
        }
    }

    private static void entry(ScenarioWorker worker, long index, String wanted) {
        same("changes of entry " + index, wanted, worker.disk.kindsAt(index));
    }

    private static String responses(ScenarioWorker worker) {
        return worker.responses.isEmpty() ? "nothing" : String.join(", ", worker.responses);
    }

    /** Reads from the local replica: {@code a=1}, {@code a=} for a missing key, {@code a=not-served}. */
    private void has(ScenarioWorker worker, String assignment) {
        String[] sides = assignment.split("=", 2);
        String found = cluster.peek(worker.id(), Bytes.utf8(sides[0]));
        String value = found.replaceFirst(" local by .*", "");
        String shown = found.startsWith("not-served ") ? "not-served" : value;
        same("value of " + sides[0], sides[1], shown.equals("missing") ? "" : shown);
    }

    /** Checks the replica's state, whether or not it serves reads. */
    private static void holds(ScenarioWorker worker, String assignment) {
        String[] sides = assignment.split("=", 2);
        same("value of " + sides[0], sides[1], worker.held(Bytes.utf8(sides[0])));
    }

    private static String aspect(ScenarioWorker worker, String aspect) {
        if (worker.report().isEmpty()) {
            return "none";
        }
        PartitionReport report = worker.report().orElseThrow();
        return switch (aspect) {
            case "last" -> report.last().term() + "-" + report.last().index();
            case "applied" -> Long.toString(report.appliedIndex());
            case "committed" -> Long.toString(report.commitIndex());
            case "term" -> Long.toString(report.term());
            case "role" -> report.role().name().toLowerCase(Locale.ROOT);
            case "verified" -> Boolean.toString(report.verified());
            case "established" -> Boolean.toString(report.established());
            default -> throw new IllegalArgumentException("unknown expectation \"" + aspect + "\"");
        };
    }

    private static void same(String what, String wanted, String found) {
        assertThat(found).as(what).isEqualTo(wanted);
    }
}
