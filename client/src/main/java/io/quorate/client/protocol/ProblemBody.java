package io.quorate.client.protocol;

import io.quorate.api.Problem;
import io.quorate.client.Refusal;
import io.quorate.client.http.WireReply;
import io.quorate.client.json.Json;
import io.quorate.client.json.JsonReader;
import java.util.Optional;

/**
 * The problem details in the body of an error response.
 *
 * @param outcome {@code applied}, {@code not_applied} or {@code unknown}
 */
public record ProblemBody(Refusal refusal, String outcome) {
    public static final String NOT_APPLIED = "not_applied";
    static final String UNKNOWN = "unknown";
    private static final String TYPE_PREFIX = "urn:quorate:problem:";

    /**
     * Parses an error response. A response without problem details comes from something other than Quorate, such as a
     * proxy: a status below 500 counts as a rejection, and any other as an unknown outcome.
     */
    public static ProblemBody of(WireReply.Response response) {
        return JsonReader.read(response.body()).flatMap(ProblemBody::of).orElseGet(() -> {
            String detail = "The response has HTTP status " + response.status() + " and does not come from Quorate.";
            return response.status() < 500
                    ? new ProblemBody(Refusal.of(Problem.BAD_REQUEST, detail), NOT_APPLIED)
                    : new ProblemBody(new Refusal(Problem.INTERNAL.type(), true, detail), UNKNOWN);
        });
    }

    /** Returns the problem, or empty if the object is not a Quorate problem. */
    public static Optional<ProblemBody> of(Json json) {
        return json.text("type")
                .filter(type -> type.startsWith(TYPE_PREFIX))
                .map(type -> new ProblemBody(
                        new Refusal(
                                type.substring(TYPE_PREFIX.length()),
                                json.bool("retryable").orElse(false),
                                json.text("detail").orElse("")),
                        json.text("outcome").orElse(UNKNOWN)));
    }
}
