package io.quorate.client;

import java.util.Optional;

/** The outcome of one call of {@link QuorateClient#deletePrefix}. Immutable and thread-safe. */
public sealed interface DeletePrefixResult {
    /**
     * Returns this result if the deletion was applied.
     *
     * @throws QuorateException otherwise; {@link QuorateException.OutcomeUnknown} if it may have been applied
     */
    default Deleted orThrow() {
        if (this instanceof NotApplied refused) {
            throw new QuorateException(refused.why());
        } else if (this instanceof Unknown unknown) {
            throw new QuorateException.OutcomeUnknown(unknown.why().detail());
        }
        return (Deleted) this;
    }

    /**
     * Exactly this many keys were deleted.
     *
     * @param cursor the cursor for the next call; empty if no keys remain
     */
    record Deleted(long count, Optional<String> cursor) implements DeletePrefixResult {}

    /** No key was deleted. */
    record NotApplied(Refusal why) implements DeletePrefixResult {}

    /** At least {@code count} keys were deleted, and others may have been. */
    record Unknown(long count, Refusal why) implements DeletePrefixResult {}
}
