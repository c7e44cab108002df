package io.quorate.cli.command.key;

import io.quorate.api.Explanation;
import io.quorate.api.Explanation.ReplicaTimes;
import io.quorate.http.kv.ExplanationJson;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Renders the output of {@code --explain}: a timeline of a write, with one row per replica. */
final class ExplanationText {
    private static final int TRACK_CHARS = 40;
    private static final double MICROS_PER_MILLI = 1_000;
    private static final String ROW = "%-14s %s  %9s %9s %9s %9s  %s";

    private final Explanation explanation;
    private final long endMicros;

    private ExplanationText(Explanation explanation) {
        this.explanation = explanation;
        this.endMicros = Math.max(
                1,
                explanation.replicas().stream()
                        .flatMapToLong(replica -> LongStream.concat(
                                replica.acknowledgedMicros().stream(), replica.appliedMicros().stream()))
                        .reduce(explanation.answeredMicros(), Math::max));
    }

    static List<String> lines(Explanation explanation) {
        return new ExplanationText(explanation).lines();
    }

    /** Returns the explanation for {@code -o json}. Times are in microseconds; unknown times are omitted. */
    static JsonNode json(Explanation explanation) {
        JsonNode json = ExplanationJson.of(explanation);
        json.path("replicas")
                .forEach(replica -> ((ObjectNode) replica).without("role").removeNulls());
        return json;
    }

    private List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(route());
        lines.add(ROW.formatted("", scale(), "received", "on disk", "acked", "applied", "quorum without it"));
        explanation.replicas().forEach(replica -> lines.add(row(replica)));
        lines.add("= writing to disk   - ack in flight   * applied   | quorum of %d after %s; applied after %s"
                .formatted(
                        explanation.quorum(),
                        millis(explanation.committedMicros()),
                        millis(explanation.answeredMicros())));
        return lines;
    }

    private String route() {
        String receiver = explanation.takenBy().equals(explanation.leader())
                ? explanation.leader() + " received the write and is the leader of"
                : "%s received the write and forwarded it in %3$s to %2$s, the leader of"
                        .formatted(explanation.takenBy(), explanation.leader(), millis(explanation.arrivedMicros()));
        return "%s partition %d in term %d; entry %d"
                .formatted(
                        receiver,
                        explanation.partition(),
                        explanation.revision().term(),
                        explanation.revision().index());
    }

    private String scale() {
        String end = millis(endMicros);
        return "0" + " ".repeat(TRACK_CHARS - 1 - end.length()) + end;
    }

    private String row(ReplicaTimes replica) {
        boolean isLeader = replica.worker().equals(explanation.leader());
        OptionalLong without = explanation.committedWithout(replica.worker());
        String otherwise =
                isLeader ? "needs a failover" : without.isPresent() ? millis(without.getAsLong()) : "not reached";
        return ROW.formatted(
                replica.worker() + (isLeader ? " leader" : ""),
                track(replica),
                millis(replica.receivedMicros()),
                millis(replica.onDiskMicros()),
                millis(replica.acknowledgedMicros()),
                millis(replica.appliedMicros()),
                otherwise);
    }

    private String track(ReplicaTimes replica) {
        char[] track = new char[TRACK_CHARS];
        Arrays.fill(track, '.');
        draw(track, replica.onDiskMicros(), replica.acknowledgedMicros(), '-');
        draw(track, replica.receivedMicros(), replica.onDiskMicros(), '=');
        replica.appliedMicros().ifPresent(micros -> track[at(micros)] = '*');
        track[at(explanation.committedMicros())] = '|';
        return new String(track);
    }

    private void draw(char[] track, OptionalLong from, OptionalLong to, char symbol) {
        if (from.isPresent() && to.isPresent()) {
            Arrays.fill(track, at(from.getAsLong()), Math.max(at(from.getAsLong()), at(to.getAsLong())) + 1, symbol);
        }
    }

    private int at(long micros) {
        return Math.clamp(micros * (TRACK_CHARS - 1) / endMicros, 0, TRACK_CHARS - 1);
    }

    private static String millis(OptionalLong micros) {
        return micros.isPresent() ? millis(micros.getAsLong()) : "?";
    }

    private static String millis(long micros) {
        return String.format(Locale.ROOT, "%.2f ms", micros / MICROS_PER_MILLI);
    }
}
