package io.quorate.http.message;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import java.util.Locale;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/** Error bodies: RFC 9457 problem details, extended with the request's outcome. */
public final class Problems {
    public static final String MEDIA_TYPE = "application/problem+json";
    public static final String TYPE_PREFIX = "urn:quorate:problem:";

    /** Nothing was changed. */
    public static final String NOT_APPLIED = "not_applied";

    /** The request may or may not have been applied. */
    public static final String UNKNOWN = "unknown";

    public static final String APPLIED = "applied";

    private Problems() {}

    public static Bytes body(ProblemException rejection, String outcome, Consumer<JsonGenerator> more) {
        return ResponseJson.object(json -> {
            write(json, rejection, outcome);
            more.accept(json);
        });
    }

    /**
     * Returns a complete HTTP/1.1 response that closes the connection, for rejecting a client before any request is
     * read.
     */
    public static Bytes rawResponse(ProblemException rejection) {
        Bytes body = body(rejection, NOT_APPLIED, json -> {});
        return Bytes.utf8("HTTP/1.1 " + rejection.status() + " " + title(rejection.problem()) + "\r\nDate: "
                + HttpDate.at(System.currentTimeMillis()) + "\r\nContent-Type: "
                + MEDIA_TYPE + "\r\nContent-Length: " + body.length() + "\r\nConnection: close\r\n\r\n"
                + body.asUtf8().orElseThrow());
    }

    /** Writes the members common to all problems. */
    public static void write(JsonGenerator json, ProblemException rejection, String outcome) {
        Problem problem = rejection.problem();
        json.writeStringProperty("type", TYPE_PREFIX + problem.type());
        json.writeStringProperty("title", title(problem));
        json.writeNumberProperty("status", rejection.status());
        json.writeStringProperty("detail", rejection.detail());
        json.writeStringProperty("outcome", outcome);
        json.writeBooleanProperty("retryable", problem.retryable());
    }

    /** Returns the human-readable summary of a problem. Programs match on the type instead. */
    public static String title(Problem problem) {
        return switch (problem) {
            case DEADLINE -> "Deadline exceeded";
            case INTERNAL -> "Internal error";
            case MISDIRECTED -> "Misdirected request";
            case POSITION_GONE -> "Position no longer available";
            case SESSION_ENDED -> "Session expired";
            case IDEMPOTENCY_REUSED -> "Idempotency key reused";
            case IDEMPOTENCY_FULL -> "Idempotency table full";
            default -> {
                String words = problem.name().replace('_', ' ');
                yield words.charAt(0) + words.substring(1).toLowerCase(Locale.ROOT);
            }
        };
    }
}
