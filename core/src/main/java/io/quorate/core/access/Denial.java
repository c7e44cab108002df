package io.quorate.core.access;

import io.quorate.api.Problem;

/**
 * Why somebody may not do what they ask for.
 *
 * @param detail a sentence for them
 */
public record Denial(Problem problem, String detail) {
    /** Before a process has heard the rules, and when it has not heard of them for long, nobody may do anything. */
    public static final Denial NO_RULES = new Denial(
            Problem.NOT_READY,
            "This node has no current access rules, because it reaches no active controller. If this persists,"
                    + " 'quorate status' shows which controllers are missing and what to do.");
}
