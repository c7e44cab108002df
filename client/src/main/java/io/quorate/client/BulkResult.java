package io.quorate.client;

import io.quorate.api.Problem;
import io.quorate.api.Revision;

/** The outcome of one command of {@link QuorateClient#bulkWrite}. Immutable and thread-safe. */
public sealed interface BulkResult {
    /**
     * Returns this result if the command was applied.
     *
     * @throws QuorateException otherwise; {@link QuorateException.OutcomeUnknown} if it may have been applied
     */
    default Applied orThrow() {
        if (this instanceof ConditionFailed failed) {
            throw failed.inDoubt()
                    ? new QuorateException.OutcomeUnknown(
                            "The condition failed, possibly because of an earlier attempt.")
                    : new QuorateException(
                            Refusal.of(Problem.CONDITION_FAILED, "The condition failed; nothing was written."));
        } else if (this instanceof NotApplied refused) {
            throw new QuorateException(refused.why());
        } else if (this instanceof Unknown unknown) {
            throw new QuorateException.OutcomeUnknown(unknown.detail());
        }
        return (Applied) this;
    }

    /** The command was applied at least once, and is durable on a write quorum. */
    record Applied(Revision revision) implements BulkResult {}

    /**
     * The condition failed.
     *
     * @param inDoubt whether an earlier attempt may have been applied, and so have caused the failure
     */
    record ConditionFailed(boolean inDoubt) implements BulkResult {}

    /** The command was not applied, and never will be. */
    record NotApplied(Refusal why) implements BulkResult {}

    /** The command may have been applied, or may still be. */
    record Unknown(String detail) implements BulkResult {}
}
