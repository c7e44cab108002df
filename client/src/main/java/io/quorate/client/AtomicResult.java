package io.quorate.client;

import io.quorate.api.Revision;
import io.quorate.client.WriteResult.Copies;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The outcome of an atomic batch, as far as it was known by the deadline.
 *
 * <pre>{@code
 * switch (client.atomicBatch(List.of(debit, credit))) {
 *     case AtomicResult.Applied applied -> confirm(applied.revision());
 *     case AtomicResult.ConditionFailed failed -> reload(failed.item());
 *     case AtomicResult.NotApplied(Refusal why) -> report(why.detail());
 *     case AtomicResult.Unknown unknown -> retry(unknown);
 * }
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 */
public sealed interface AtomicResult {
    /**
     * Returns this result if the batch was applied.
     *
     * @throws QuorateException otherwise; {@link QuorateException.OutcomeUnknown} if it may have been applied
     */
    default Applied orThrow() {
        if (this instanceof ConditionFailed failed) {
            throw QuorateException.conditionFailed("The key of item " + failed.item(), failed.current());
        } else if (this instanceof NotApplied refused) {
            throw new QuorateException(refused.why());
        } else if (this instanceof Unknown unknown) {
            throw new QuorateException.OutcomeUnknown(unknown.detail());
        }
        return (Applied) this;
    }

    /**
     * The batch is durable on a write quorum, and was applied exactly once.
     *
     * @param revision the revision of every key that it wrote
     * @param items the result of each command, in order
     * @param copies the replica counts; empty if the response did not include them
     */
    record Applied(Revision revision, List<Done> items, Optional<Copies> copies) implements AtomicResult {
        public Applied {
            items = List.copyOf(items);
        }
    }

    /**
     * The result of one command.
     *
     * @param existed whether the key existed before the command
     * @param sum the new value, for an addition
     * @param found the value, for a {@link io.quorate.api.Command.Get}; it reflects the preceding commands of the batch
     */
    record Done(boolean existed, OptionalLong sum, Optional<ReadResult.Found> found) {
        /** Creates the result of a write. */
        public Done(boolean existed, OptionalLong sum) {
            this(existed, sum, Optional.empty());
        }
    }

    /**
     * The condition of one command failed; nothing was written.
     *
     * @param item the index of that command, from 0
     * @param current the key's current revision, or {@link Revision#NONE} if it does not exist
     */
    record ConditionFailed(int item, Revision current) implements AtomicResult {}

    /**
     * The batch was not applied, and never will be.
     *
     * @param why the most recent error
     */
    record NotApplied(Refusal why) implements AtomicResult {}

    /**
     * An attempt may have been accepted, but its outcome was not known by the deadline. The whole batch may have been
     * applied, or may still be.
     *
     * @param idempotencyKey the key with which the same batch can be retried within ten minutes to learn its outcome;
     *     see {@link QuorateClient#atomicBatch(List, AtomicResult.Unknown)}
     * @param detail a human-readable description
     */
    record Unknown(String idempotencyKey, String detail) implements AtomicResult {}
}
