package io.quorate.transfer.admin;

import io.quorate.api.Problem;
import io.quorate.client.QuorateException;
import io.quorate.client.Refusal;
import io.quorate.client.protocol.ProblemBody;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.ExitCode;
import io.quorate.platform.text.Sentence;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** A request that failed, with its problem type, its outcome (applied, not applied or unknown) and the exit code. */
public final class RequestFailedException extends CommandFailedException {
    public static final String PASSWORD_HINT = " For the password of a node, use -a or PASSWORD.";

    private static final String NOT_APPLIED = "not_applied";
    private static final String UNKNOWN = "unknown";
    private static final String APPLIED = "applied";
    private static final String TYPE_PREFIX = "urn:quorate:problem:";

    private final String outcome;
    private final transient Refusal refusal;

    private RequestFailedException(String outcome, Refusal refusal) {
        super(outcome.equals(UNKNOWN) ? ExitCode.UNKNOWN : exitCode(refusal), refusal.detail());
        this.outcome = outcome;
        this.refusal = refusal;
    }

    /** No node was reachable, so nothing was changed. */
    static RequestFailedException unreachable(String message) {
        return new RequestFailedException(NOT_APPLIED, Refusal.unreached(message));
    }

    /** The request was definitely not applied. */
    public static RequestFailedException notApplied(Problem problem, String message) {
        return new RequestFailedException(NOT_APPLIED, Refusal.of(problem, message));
    }

    /** The arguments are invalid, so the request fails as if the cluster had rejected it. */
    public static RequestFailedException badRequest(String message) {
        return notApplied(Problem.BAD_REQUEST, message);
    }

    /** The request was definitely not applied. */
    public static RequestFailedException notApplied(Refusal refusal) {
        return refusal.type().equals(Refusal.UNREACHED)
                ? unreachable(Sentence.terminated(refusal.detail()) + " Nothing was changed.")
                : of(refusal);
    }

    /** For a command whose only call has failed. */
    public static RequestFailedException of(QuorateException failure) {
        return failure instanceof QuorateException.OutcomeUnknown
                ? unknownOutcome(failure.why().detail())
                : notApplied(failure.why());
    }

    /** Like {@link #notApplied(Refusal)}, for one step of a command whose earlier steps may have made changes. */
    public static RequestFailedException of(Refusal refusal) {
        return new RequestFailedException(NOT_APPLIED, withHint(refusal));
    }

    /** The request may have been applied. */
    public static RequestFailedException unknownOutcome(Refusal refusal) {
        String type = refusal.type().equals(Refusal.UNREACHED) ? "no-answer" : refusal.type();
        return new RequestFailedException(UNKNOWN, new Refusal(type, true, refusal.detail()));
    }

    /** The outcome was still unknown at the deadline. */
    public static RequestFailedException unknownOutcome(String message) {
        return unknownOutcome(Refusal.of(Problem.DEADLINE, message));
    }

    /** The write was applied, but on fewer replicas than requested. */
    public static RequestFailedException tooFewAcks(String message) {
        return new RequestFailedException(APPLIED, Refusal.of(Problem.TOO_FEW_ACKS, message));
    }

    /** The request was sent, but no response arrived. */
    static RequestFailedException noResponse(String message) {
        return unknownOutcome(Refusal.unreached(message));
    }

    /** Reads the problem from an error response. */
    public static RequestFailedException fromResponse(Http.Reply.Response response) {
        JsonNode body = response.json();
        String type = body.path("type").asString("").replace(TYPE_PREFIX, "");
        String outcome = body.path("outcome").asString(UNKNOWN);
        String detail =
                body.path("detail").asString("The server responded with HTTP status " + response.status() + ".");
        Refusal refusal = new Refusal(type, body.path("retryable").asBoolean(false), detail);
        return outcome.equals(UNKNOWN)
                ? unknownOutcome(refusal)
                : new RequestFailedException(outcome, withHint(refusal));
    }

    /** Replaces the parameter {@code db} in a server's advice with the option. */
    public static String withOption(String advice) {
        return advice.replaceFirst("(with|use|Add) db=(\\d+)\\.", "$1 --db $2.");
    }

    /** Adds command-line advice to authentication and authorization errors, and to that for a key in another database. */
    private static Refusal withHint(Refusal refusal) {
        if (refusal.is(Problem.BAD_REQUEST)) {
            return new Refusal(refusal.type(), refusal.retryable(), withOption(refusal.detail()));
        }
        if (refusal.is(Problem.UNAUTHENTICATED)) {
            return followedBy(
                    refusal,
                    "Credentials are read from the file given by --credentials or CREDENTIALS." + PASSWORD_HINT);
        }
        return refusal.is(Problem.FORBIDDEN) && !refusal.detail().contains("read-only")
                ? followedBy(refusal, "An administrator can assign another role with 'quorate user set'.")
                : refusal;
    }

    private static Refusal followedBy(Refusal refusal, String sentence) {
        return new Refusal(refusal.type(), refusal.retryable(), Sentence.terminated(refusal.detail()) + " " + sentence);
    }

    private static int exitCode(Refusal refusal) {
        return refusal.type().equals(Refusal.UNREACHED)
                ? ExitCode.UNREACHABLE
                : refusal.problem().map(Problem::exitCode).orElse(ExitCode.FAILED);
    }

    /** Whether the cause is transient. If the outcome is unknown, only an idempotent request may be retried. */
    public boolean isRetryable() {
        return refusal.retryable();
    }

    /** Whether the content or the size of the request was rejected. */
    public boolean isInvalidRequest() {
        return !isUnknown() && ProblemBody.isInvalidRequest(refusal);
    }

    public boolean is(Problem problem) {
        return refusal.is(problem);
    }

    /** Whether the request may have been applied. */
    public boolean isUnknown() {
        return outcome.equals(UNKNOWN);
    }

    /** Whether no node was reachable. */
    public boolean isUnreachable() {
        return refusal.type().equals(Refusal.UNREACHED);
    }

    /** Returns a copy with a sentence of advice appended. */
    public RequestFailedException withAdvice(String sentence) {
        return new RequestFailedException(outcome, followedBy(refusal, sentence));
    }

    /** Returns the error for {@code -o json}. */
    public Map<String, Object> json() {
        LinkedHashMap<String, Object> json = new LinkedHashMap<>();
        json.put("error", refusal.type());
        json.put("outcome", outcome);
        json.put("detail", refusal.detail());
        return json;
    }
}
