package io.quorate.core.access;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.key.Database;
import io.quorate.core.key.Key;
import io.quorate.core.key.Numbering;

/** The error for a request that fails authentication or authorization. */
public record Denial(Problem problem, String detail) {
    private static final int MAX_SUBJECT_CHARS = 200;

    /** The end of a subject, which names the database. */
    private static final int KEPT_END_CHARS = 24;

    /** A node denies all requests before it has received the access rules, and after its cached rules expire. */
    public static final Denial NO_RULES = new Denial(
            Problem.NOT_READY,
            "This node has no current access rules, because it reaches no active controller. If this persists,"
                    + " 'quorate status' shows which controllers are missing and what to do.");

    /** Adds what was denied, so that a caller notices a request for the wrong database. */
    public Denial of(String subject) {
        String shown = abbreviate(subject, MAX_SUBJECT_CHARS).replaceAll("\\p{Cc}", "?");
        return problem == Problem.FORBIDDEN ? new Denial(problem, detail + " Denied: " + shown + ".") : this;
    }

    /** Tells a caller who may not read a stored key or prefix of the sharded database that it may in database 0. */
    public Denial withHint(Bytes stored, Permissions permissions, Numbering numbering) {
        return problem == Problem.FORBIDDEN
                        && Database.of(stored).isSharded()
                        && Key.isKey(stored)
                        && !permissions.canRead(stored)
                        && permissions.canRead(numbering.database(0).storedPrefix(stored))
                ? new Denial(problem, detail + " They allow reading it in database 0, where Redis clients start.")
                : this;
    }

    /** Omits the middle of a long description of a request. */
    public static String abbreviate(String subject, int maxChars) {
        if (subject.codePointCount(0, subject.length()) <= maxChars) {
            return subject;
        }
        return subject.substring(0, subject.offsetByCodePoints(0, maxChars - KEPT_END_CHARS)) + "…"
                + subject.substring(subject.offsetByCodePoints(subject.length(), -KEPT_END_CHARS));
    }
}
