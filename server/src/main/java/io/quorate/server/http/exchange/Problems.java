package io.quorate.server.http.exchange;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import java.util.Locale;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/** The bodies of errors: RFC 9457 with the outcome, so that a client knows what became of its request. */
public final class Problems {
    public static final String MEDIA_TYPE = "application/problem+json";
    public static final String TYPE_PREFIX = "urn:quorate:problem:";

    /** Nothing was changed. */
    public static final String NOT_APPLIED = "not_applied";

    /** It may or may not have been applied. */
    public static final String UNKNOWN = "unknown";

    /** It was written. */
    public static final String APPLIED = "applied";

    private Problems() {}

    /** The body of an answer that is a problem. */
    static Bytes body(ProblemException refusal, String outcome, Consumer<JsonGenerator> more) {
        return ResponseJson.object(json -> {
            write(json, refusal, outcome);
            more.accept(json);
        });
    }

    /** A whole answer in HTTP/1.1, after which the connection ends, for who is refused before a request is read. */
    public static Bytes rawResponse(ProblemException refusal) {
        Bytes body = body(refusal, NOT_APPLIED, json -> {});
        return Bytes.utf8("HTTP/1.1 " + refusal.status() + " " + title(refusal.problem()) + "\r\nDate: "
                + HttpDate.at(System.currentTimeMillis()) + "\r\nContent-Type: "
                + MEDIA_TYPE + "\r\nContent-Length: " + body.length() + "\r\nConnection: close\r\n\r\n"
                + body.asUtf8().orElseThrow());
    }

    /** Writes the members that every problem has. */
    public static void write(JsonGenerator json, ProblemException refusal, String outcome) {
        Problem problem = refusal.problem();
        json.writeStringProperty("type", TYPE_PREFIX + problem.type());
        json.writeStringProperty("title", title(problem));
        json.writeNumberProperty("status", refusal.status());
        json.writeStringProperty("detail", refusal.detail());
        json.writeStringProperty("outcome", outcome);
        json.writeBooleanProperty("retryable", problem.retryable());
    }

    private static String title(Problem problem) {
        String words = problem.name().replace('_', ' ');
        return words.charAt(0) + words.substring(1).toLowerCase(Locale.ROOT);
    }
}
