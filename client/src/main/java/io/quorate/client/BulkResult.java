package io.quorate.client;

import io.quorate.api.Revision;

/** The outcome of one command of {@link QuorateClient#bulkWrite}. Immutable and thread-safe. */
public sealed interface BulkResult {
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
