package io.quorate.client.transaction;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import io.quorate.client.QuorateException;
import io.quorate.client.ReadResult;
import io.quorate.client.Refusal;
import io.quorate.client.WriteResult;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The outcome of an atomic batch over any keys, as far as it was known by the deadline. Immutable and thread-safe. */
public sealed interface CommitResult {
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
     * The batch is durable, and was applied exactly once.
     *
     * @param items the result of each command, in order
     * @param copies the replica counts in the first key's partition; empty if the response did not include them
     */
    record Applied(List<Item> items, Optional<WriteResult.Copies> copies) implements CommitResult {
        public Applied {
            items = List.copyOf(items);
        }
    }

    /**
     * The result of one command.
     *
     * @param key the command's key
     * @param revision the revision that the command wrote or read; {@link Revision#NONE} if it read a missing key.
     *     Revisions of different partitions are not comparable
     * @param existed whether the key existed before the command
     * @param sum the new value, for an addition
     * @param found the value, for a {@link io.quorate.api.Command.Get}; it reflects the preceding commands
     */
    record Item(Bytes key, Revision revision, boolean existed, OptionalLong sum, Optional<ReadResult.Found> found) {}

    /**
     * The condition of one command failed; nothing was written.
     *
     * @param item the index of that command, from 0
     * @param current the key's current revision, or {@link Revision#NONE} if it does not exist
     */
    record ConditionFailed(int item, Revision current) implements CommitResult {}

    /**
     * The batch was not applied, and never will be.
     *
     * @param why the most recent error
     */
    record NotApplied(Refusal why) implements CommitResult {}

    /**
     * The whole batch may have been applied, or may still be.
     *
     * @param idempotencyKey the key with which the same batch can be retried to learn its outcome: within ten minutes
     *     if the caller chose it, otherwise within one minute
     * @param detail a human-readable description
     */
    record Unknown(String idempotencyKey, String detail) implements CommitResult {}
}
