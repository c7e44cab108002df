package io.quorate.client.protocol;

import io.quorate.api.Problem;
import io.quorate.client.Refusal;
import io.quorate.client.http.WireReply;
import io.quorate.client.json.Json;
import io.quorate.client.json.JsonReader;
import java.util.Comparator;
import java.util.Optional;

/**
 * The problem details in the body of an error response.
 *
 * @param outcome {@code applied}, {@code not_applied} or {@code unknown}
 */
public record ProblemBody(Refusal refusal, String outcome) {
    public static final String NOT_APPLIED = "not_applied";
    public static final Refusal MALFORMED = new Refusal(Problem.INTERNAL.type(), true, "The response is malformed.");
    public static final Refusal OUTDATED = Refusal.of(
            Problem.BAD_REQUEST,
            "A worker runs a release before 0.7.0, which cannot select a database or take a long key. Nothing was changed."
                    + " Upgrade the workers.");

    static final String UNKNOWN = "unknown";
    private static final String TYPE_PREFIX = "urn:quorate:problem:";

    /**
     * Parses an error response. A response without problem details comes from something other than Quorate, such as a
     * proxy: a status below 500 counts as a rejection, and any other as an unknown outcome.
     */
    public static ProblemBody of(WireReply.Response response) {
        return JsonReader.read(response.body())
                .flatMap(ProblemBody::of)
                .map(ProblemBody::explained)
                .orElseGet(() -> {
                    String detail =
                            "The response has HTTP status " + response.status() + " and does not come from Quorate.";
                    return response.status() < 500
                            ? new ProblemBody(Refusal.of(Problem.BAD_REQUEST, detail), NOT_APPLIED)
                            : new ProblemBody(new Refusal(Problem.INTERNAL.type(), true, detail), UNKNOWN);
                });
    }

    /** Release 0.6.0 rejects the parameters and the paths that it does not know, before it does anything. */
    private ProblemBody explained() {
        boolean isOutdated = refusal.detail().startsWith("Unknown parameter 'db'")
                || (refusal.is(Problem.NO_SUCH_PATH) && refusal.detail().contains("/batch"));
        return isOutdated ? new ProblemBody(OUTDATED, outcome) : this;
    }

    public static boolean isFromOutdatedWorker(WireReply reply) {
        return reply instanceof WireReply.Response response
                && (response.status() == 400 || response.status() == 404)
                && of(response).refusal().equals(OUTDATED);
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

    /** Returns why an attempt did not complete its call. In a batch, that is a failed item, preferably a retryable one. */
    public static Refusal refusalOf(WireReply reply) {
        if (reply instanceof WireReply.Response response) {
            return response.isSuccess() ? failedItem(response) : of(response).refusal();
        }
        if (reply instanceof WireReply.TooLarge tooLarge) {
            return Refusal.unreached("The response exceeds " + tooLarge.limitBytes() + " bytes.");
        }
        return Refusal.unreached(
                reply instanceof WireReply.Lost lost ? lost.detail() : ((WireReply.NotSent) reply).detail());
    }

    /** Whether an attempt has definitely changed nothing. */
    public static boolean isNotApplied(WireReply reply) {
        return reply instanceof WireReply.NotSent
                || (reply instanceof WireReply.Response response
                        && !response.isSuccess()
                        && of(response).outcome().equals(NOT_APPLIED));
    }

    private static Refusal failedItem(WireReply.Response response) {
        return response.json().elements("items").stream()
                .flatMap(item -> of(item).stream())
                .map(ProblemBody::refusal)
                .filter(why -> !why.is(Problem.KEY_NOT_FOUND) && !why.is(Problem.CONDITION_FAILED))
                .max(Comparator.comparing(Refusal::retryable))
                .orElse(MALFORMED);
    }

    /** Whether the content or the size of the request was rejected, regardless of the state of the cluster. */
    public static boolean isInvalidRequest(Refusal why) {
        return why.is(Problem.BAD_REQUEST) || why.is(Problem.VALUE_TOO_LARGE) || why.is(Problem.KEY_TOO_LARGE);
    }
}
