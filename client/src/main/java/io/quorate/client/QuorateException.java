package io.quorate.client;

import io.quorate.api.Problem;
import io.quorate.api.Revision;

/**
 * A failure as an exception, thrown by the {@code orThrow} methods of results and by methods that return a plain value.
 * Unless it is an {@link OutcomeUnknown}, the operation has had no effect.
 */
public sealed class QuorateException extends RuntimeException {
    private static final long serialVersionUID = 2L;

    private final Refusal why;

    /** Creates the exception for an operation that has had no effect. */
    public QuorateException(Refusal why) {
        super(why.type() + ": " + why.detail());
        this.why = why;
    }

    /** Creates the exception for a failed condition. */
    public static QuorateException conditionFailed(String subject, Revision current) {
        String state = current.equals(Revision.NONE) ? " does not exist" : " has revision " + current;
        return new QuorateException(Refusal.of(Problem.CONDITION_FAILED, subject + state + "; nothing was written."));
    }

    /** Returns the error. */
    public Refusal why() {
        return why;
    }

    /** The write may have been applied, or may still be. It is not retryable: a new call could apply it twice. */
    public static final class OutcomeUnknown extends QuorateException {
        private static final long serialVersionUID = 1L;

        /** @param detail a human-readable description */
        public OutcomeUnknown(String detail) {
            super(new Refusal(Problem.DEADLINE.type(), false, detail));
        }
    }
}
