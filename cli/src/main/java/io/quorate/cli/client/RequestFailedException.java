package io.quorate.cli.client;

import io.quorate.api.Problem;
import io.quorate.cli.ExitCode;
import io.quorate.cli.Sentence;
import io.quorate.client.Refusal;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** A request that did not get what it asked for, with what is known of its fate. */
public final class RequestFailedException extends Exception {
    private static final long serialVersionUID = 1L;

    private static final String NOT_APPLIED = "not_applied";
    private static final String UNKNOWN = "unknown";
    private static final String APPLIED = "applied";
    private static final String TYPE_PREFIX = "urn:quorate:problem:";

    private final int exitCode;
    private final String type;
    private final String outcome;

    private RequestFailedException(int exitCode, String type, String outcome, String message) {
        super(message);
        this.exitCode = exitCode;
        this.type = type;
        this.outcome = outcome;
    }

    /** Nobody was reached, so nothing was changed. */
    static RequestFailedException unreachable(String message) {
        return new RequestFailedException(ExitCode.UNREACHABLE, Refusal.UNREACHED, NOT_APPLIED, message);
    }

    /** The request was surely not carried out, for a reason that has a {@link Problem}. */
    public static RequestFailedException notApplied(Problem problem, String message) {
        return new RequestFailedException(problem.exitCode(), problem.type(), NOT_APPLIED, message);
    }

    /** The request was surely not carried out. */
    public static RequestFailedException notApplied(Refusal refusal) {
        return refusal.type().equals(Refusal.UNREACHED)
                ? unreachable(Sentence.terminated(refusal.detail()) + " Nothing was changed.")
                : new RequestFailedException(
                        exitCode(refusal.type()),
                        refusal.type(),
                        NOT_APPLIED,
                        withHint(refusal.type(), refusal.detail()));
    }

    /** Its fate was not learned in time. */
    public static RequestFailedException unknownOutcome(String message) {
        return new RequestFailedException(ExitCode.UNKNOWN, Problem.DEADLINE.type(), UNKNOWN, message);
    }

    /** The write was applied, but on fewer replicas than were asked for. */
    static RequestFailedException tooFewAcks(String message) {
        return new RequestFailedException(
                Problem.TOO_FEW_ACKS.exitCode(), Problem.TOO_FEW_ACKS.type(), APPLIED, message);
    }

    /** A write that was sent and not answered. */
    static RequestFailedException noResponse(String message) {
        return new RequestFailedException(ExitCode.UNKNOWN, "no-answer", UNKNOWN, message);
    }

    /** Takes the reason from the answer. */
    public static RequestFailedException fromResponse(Http.Reply.Response response) {
        JsonNode body = response.json();
        String type = body.path("type").asString("").replace(TYPE_PREFIX, "");
        String outcome = body.path("outcome").asString(UNKNOWN);
        String detail = body.path("detail").asString("The answer has the status " + response.status() + ".");
        boolean unknown = outcome.equals(UNKNOWN);
        int exitCode = unknown ? ExitCode.UNKNOWN : exitCode(type);
        return new RequestFailedException(exitCode, type, outcome, withHint(type, detail));
    }

    /** A process says what is wrong, and this what to do about it on the command line. */
    private static String withHint(String type, String detail) {
        if (type.equals(Problem.UNAUTHENTICATED.type())) {
            return Sentence.terminated(detail)
                    + " They are taken from the file that --credentials or CREDENTIALS names.";
        }
        return type.equals(Problem.FORBIDDEN.type())
                ? Sentence.terminated(detail) + " An administrator can give another role with 'quorate user set'."
                : detail;
    }

    private static int exitCode(String type) {
        return Arrays.stream(Problem.values())
                .filter(problem -> problem.type().equals(type))
                .findFirst()
                .map(Problem::exitCode)
                .orElse(ExitCode.FAILED);
    }

    /** The exit code of the process. */
    public int exitCode() {
        return exitCode;
    }

    /** Whether it may have been carried out. */
    public boolean isUnknown() {
        return outcome.equals(UNKNOWN);
    }

    /** Whether nobody was there to ask. */
    public boolean isUnreachable() {
        return type.equals(Refusal.UNREACHED);
    }

    /** A copy with a further sentence that says what to do. */
    public RequestFailedException withAdvice(String sentence) {
        return new RequestFailedException(exitCode, type, outcome, Sentence.terminated(message()) + " " + sentence);
    }

    private String message() {
        return String.valueOf(getMessage());
    }

    /** The refusal as the members of a JSON object. */
    public Map<String, Object> json() {
        LinkedHashMap<String, Object> json = new LinkedHashMap<>();
        json.put("error", type);
        json.put("outcome", outcome);
        json.put("detail", message());
        return json;
    }
}
