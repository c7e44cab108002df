package io.quorate.client.protocol;

import io.quorate.api.Explanation;
import io.quorate.api.Explanation.ReplicaTimes;
import io.quorate.api.Revision;
import io.quorate.client.json.Json;
import java.util.Optional;

/** Parses the timeline of a write from a response. */
final class ExplanationReader {
    private static final String MEMBER = "explanation";

    private ExplanationReader() {}

    /** Returns the explanation, or empty if it is missing or malformed. */
    static Optional<Explanation> read(Json response) {
        return response.member(MEMBER)
                .filter(json ->
                        json.text("takenBy").isPresent() && json.text("leader").isPresent())
                .map(ExplanationReader::explanation);
    }

    private static Explanation explanation(Json json) {
        return new Explanation(
                json.text("takenBy").orElseThrow(),
                json.text("leader").orElseThrow(),
                (int) number(json, "partition"),
                new Revision(Math.max(0, number(json, "term")), Math.max(0, number(json, "index"))),
                (int) number(json, "quorum"),
                number(json, "arrivedMicros"),
                number(json, "appendedMicros"),
                number(json, "committedMicros"),
                number(json, "answeredMicros"),
                number(json, "explainedMicros"),
                json.elements("replicas").stream()
                        .map(ExplanationReader::replica)
                        .toList());
    }

    private static ReplicaTimes replica(Json replica) {
        return new ReplicaTimes(
                replica.text("worker").orElse(""),
                replica.number("receivedMicros"),
                replica.number("onDiskMicros"),
                replica.number("acknowledgedMicros"),
                replica.number("appliedMicros"));
    }

    private static long number(Json json, String name) {
        return json.number(name).orElse(0);
    }
}
