package io.quorate.client;

import io.quorate.api.Problem;
import java.io.Serializable;
import java.util.Arrays;
import java.util.Optional;

/**
 * An error: the reason why a request failed.
 *
 * <pre>{@code
 * if (result instanceof WriteResult.NotApplied(Refusal why) && why.is(Problem.NO_QUORUM)) {
 *     shedLoad(why.detail());
 * }
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 *
 * @param type a stable identifier such as {@code no-quorum}: the type of a {@link Problem}, a type from a later
 *     release, or {@link #UNREACHED}
 * @param retryable whether the same request may succeed later
 * @param detail a human-readable description
 */
public record Refusal(String type, boolean retryable, String detail) implements Serializable {
    /** The type used when no node could be reached. */
    public static final String UNREACHED = "unreached";

    /** Creates the error for this problem type. */
    public static Refusal of(Problem problem, String detail) {
        return new Refusal(problem.type(), problem.retryable(), detail);
    }

    /** Creates a retryable error of type {@link #UNREACHED}. */
    public static Refusal unreached(String detail) {
        return new Refusal(UNREACHED, true, detail);
    }

    /** Returns the problem; empty for {@link #UNREACHED} and for types from a later release. */
    public Optional<Problem> problem() {
        return Arrays.stream(Problem.values()).filter(this::is).findFirst();
    }

    /** Whether this error has the type of that problem. */
    public boolean is(Problem problem) {
        return problem.type().equals(type);
    }
}
