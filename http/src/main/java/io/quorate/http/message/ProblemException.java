package io.quorate.http.message;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.access.Denial;
import io.quorate.core.key.Key;
import io.quorate.core.port.AccessService.AuthResult;

/** Rejects a request. Thrown during validation; {@code Exchange#guarded} turns it into a problem response. */
public final class ProblemException extends RuntimeException {
    private static final int MAX_QUOTED_CHARS = 80;

    private final Problem problem;
    private final int status;

    /** @param status the problem's status, unless HTTP has a more specific one */
    public ProblemException(Problem problem, int status, String detail) {
        super(detail, null, false, false);
        this.problem = problem;
        this.status = status;
    }

    public static ProblemException of(Problem problem, String detail) {
        return new ProblemException(problem, problem.httpStatus(), detail);
    }

    public static ProblemException badRequest(String detail) {
        return of(Problem.BAD_REQUEST, detail);
    }

    public static ProblemException keyNotFound(Bytes storedKey) {
        return of(Problem.KEY_NOT_FOUND, "Key '" + Key.text(storedKey) + "' does not exist.");
    }

    /** For requests that need the number of partitions before the worker has received the map. */
    public static ProblemException withoutMap() {
        return of(Problem.NOT_READY, "This worker has not received the partition map yet.");
    }

    public static ProblemException withoutNumbering() {
        return of(Problem.NOT_READY, "This worker has not learned from a controller yet which database is sharded.");
    }

    public static ProblemException of(Denial rejection) {
        return of(rejection.problem(), rejection.detail());
    }

    /** For a failed authentication. */
    public static ProblemException of(AuthResult result) {
        return switch (result) {
            case AuthResult.Authenticated _, AuthResult.InvalidCredentials _ ->
                of(Problem.UNAUTHENTICATED, "Invalid user name, password or token.");
            case AuthResult.Busy _ ->
                of(Problem.OVERLOADED, "Too many concurrent authentication attempts. Retry later.");
            case AuthResult.NotReady _ -> of(Denial.NO_RULES);
        };
    }

    /** Truncates client input for quoting in a message. */
    public static String abbreviate(String sent) {
        return sent.length() <= MAX_QUOTED_CHARS ? sent : sent.substring(0, MAX_QUOTED_CHARS) + "…";
    }

    public ProblemException withDetail(String otherDetail) {
        return new ProblemException(problem, status, otherDetail);
    }

    public Problem problem() {
        return problem;
    }

    public int status() {
        return status;
    }

    public String detail() {
        return String.valueOf(getMessage());
    }
}
