package io.quorate.core.access;

import io.quorate.api.Problem;

/** The error for a request that fails authentication or authorization. */
public record Denial(Problem problem, String detail) {
    /** A node denies all requests before it has received the access rules, and after its cached rules expire. */
    public static final Denial NO_RULES = new Denial(
            Problem.NOT_READY,
            "This node has no current access rules, because it reaches no active controller. If this persists,"
                    + " 'quorate status' shows which controllers are missing and what to do.");
}
