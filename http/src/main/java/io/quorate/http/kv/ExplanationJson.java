package io.quorate.http.kv;

import io.quorate.api.Explanation;
import io.quorate.api.Explanation.ReplicaTimes;
import io.quorate.api.Outcome;
import io.quorate.http.message.ResponseJson;
import java.util.OptionalLong;
import tools.jackson.core.JsonGenerator;

/** Writes the timing trace of a write as JSON. Times are in microseconds since the gateway received the write. */
final class ExplanationJson {
    static final String MEMBER = "explanation";

    private ExplanationJson() {}

    /** Writes the trace, if the client requested one. */
    static void write(JsonGenerator json, Outcome.Applied applied) {
        applied.explanation().ifPresent(explanation -> write(json, explanation));
    }

    private static void write(JsonGenerator json, Explanation explanation) {
        json.writeObjectPropertyStart(MEMBER);
        json.writeStringProperty("takenBy", explanation.takenBy());
        json.writeStringProperty("leader", explanation.leader());
        json.writeNumberProperty("partition", explanation.partition());
        json.writeNumberProperty("term", explanation.revision().term());
        json.writeNumberProperty("index", explanation.revision().index());
        json.writeNumberProperty("quorum", explanation.quorum());
        json.writeNumberProperty("arrivedMicros", explanation.arrivedMicros());
        json.writeNumberProperty("appendedMicros", explanation.appendedMicros());
        json.writeNumberProperty("committedMicros", explanation.committedMicros());
        json.writeNumberProperty("answeredMicros", explanation.answeredMicros());
        json.writeNumberProperty("explainedMicros", explanation.explainedMicros());
        ResponseJson.objects(json, "replicas", explanation.replicas(), replica -> write(json, explanation, replica));
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, Explanation explanation, ReplicaTimes replica) {
        json.writeStringProperty("worker", replica.worker());
        json.writeStringProperty("role", replica.worker().equals(explanation.leader()) ? "leader" : "follower");
        time(json, "receivedMicros", replica.receivedMicros());
        time(json, "onDiskMicros", replica.onDiskMicros());
        time(json, "acknowledgedMicros", replica.acknowledgedMicros());
        time(json, "appliedMicros", replica.appliedMicros());
        time(json, "committedWithoutItMicros", explanation.committedWithout(replica.worker()));
    }

    private static void time(JsonGenerator json, String name, OptionalLong micros) {
        if (micros.isPresent()) {
            json.writeNumberProperty(name, micros.getAsLong());
        } else {
            json.writeNullProperty(name);
        }
    }
}
