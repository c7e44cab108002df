package io.quorate.http.kv;

import io.quorate.api.Explanation;
import io.quorate.api.Explanation.ReplicaTimes;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the timing trace of a write as JSON. Times are in microseconds since the gateway received the write. */
public final class ExplanationJson {
    static final String MEMBER = "explanation";

    private ExplanationJson() {}

    /** Returns the trace, in which an unknown time is null. */
    public static ObjectNode of(Explanation explanation) {
        ObjectNode json = JsonMapper.shared()
                .createObjectNode()
                .put("takenBy", explanation.takenBy())
                .put("leader", explanation.leader())
                .put("partition", explanation.partition())
                .put("term", explanation.revision().term())
                .put("index", explanation.revision().index())
                .put("quorum", explanation.quorum())
                .put("arrivedMicros", explanation.arrivedMicros())
                .put("appendedMicros", explanation.appendedMicros())
                .put("committedMicros", explanation.committedMicros())
                .put("answeredMicros", explanation.answeredMicros())
                .put("explainedMicros", explanation.explainedMicros());
        ArrayNode replicas = json.putArray("replicas");
        for (ReplicaTimes replica : explanation.replicas()) {
            replicas.addObject()
                    .put("worker", replica.worker())
                    .put("role", replica.worker().equals(explanation.leader()) ? "leader" : "follower")
                    .put("receivedMicros", orNull(replica.receivedMicros()))
                    .put("onDiskMicros", orNull(replica.onDiskMicros()))
                    .put("acknowledgedMicros", orNull(replica.acknowledgedMicros()))
                    .put("appliedMicros", orNull(replica.appliedMicros()))
                    .put("committedWithoutItMicros", orNull(explanation.committedWithout(replica.worker())));
        }
        return json;
    }

    private static @Nullable Long orNull(OptionalLong micros) {
        return micros.isPresent() ? micros.getAsLong() : null;
    }
}
