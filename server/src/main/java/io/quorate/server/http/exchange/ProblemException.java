package io.quorate.server.http.exchange;

import io.quorate.api.Problem;
import io.quorate.core.access.Denial;
import io.quorate.core.port.AccessService.AuthResult;

/**
 * Why a request is not carried out. Thrown where the request is read; {@link Exchange#guarded} answers it with the problem
 * document.
 */
public final class ProblemException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final int MAX_QUOTED_CHARS = 80;

    private final Problem problem;
    private final int status;
    private final String detail;

    /**
     * @param problem the row of the table of errors
     * @param status the HTTP status, the table's unless HTTP has a narrower one
     * @param detail a sentence for the person who reads it
     */
    ProblemException(Problem problem, int status, String detail) {
        super(detail, null, false, false);
        this.problem = problem;
        this.status = status;
        this.detail = detail;
    }

    public static ProblemException of(Problem problem, String detail) {
        return new ProblemException(problem, problem.httpStatus(), detail);
    }

    public static ProblemException badRequest(String detail) {
        return of(Problem.BAD_REQUEST, detail);
    }

    /** Refuses what needs the number of partitions, before the worker has received the map. */
    public static ProblemException withoutMap() {
        return of(Problem.NOT_READY, "This worker does not know the map of the cluster yet.");
    }

    /** Refuses what the caller has no right to. */
    public static ProblemException of(Denial refusal) {
        return of(refusal.problem(), refusal.detail());
    }

    /** Refuses who did not show who they are. */
    public static ProblemException of(AuthResult result) {
        return switch (result) {
            case AuthResult.Authenticated _, AuthResult.InvalidCredentials _ ->
                of(Problem.UNAUTHENTICATED, "The name, the password or the token is not right.");
            case AuthResult.Busy _ -> of(Problem.OVERLOADED, "Too many sign in at the same time: try again.");
            case AuthResult.NotReady _ -> of(Denial.NO_RULES);
        };
    }

    /** What a client sent, cut to a length that fits a sentence. */
    public static String abbreviate(String sent) {
        return sent.length() <= MAX_QUOTED_CHARS ? sent : sent.substring(0, MAX_QUOTED_CHARS) + "…";
    }

    /** The same problem with another sentence. */
    public ProblemException withDetail(String otherDetail) {
        return new ProblemException(problem, status, otherDetail);
    }

    Problem problem() {
        return problem;
    }

    int status() {
        return status;
    }

    public String detail() {
        return detail;
    }
}
