package io.quorate.client;

import io.quorate.api.Explanation;
import io.quorate.api.Revision;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The outcome of a write, as far as it was known by the deadline.
 *
 * <pre>{@code
 * String message = switch (client.add(Bytes.utf8("visits"), 1)) {
 *     case WriteResult.Applied applied -> "visit " + applied.sum().orElseThrow();
 *     case WriteResult.ConditionFailed failed -> "modified concurrently";
 *     case WriteResult.NotApplied(Refusal why) -> "not counted, try again: " + why.detail();
 *     case WriteResult.Unknown unknown -> "resolve with client.write(command, unknown)";
 * };
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 */
public sealed interface WriteResult extends BatchItemResult {
    /**
     * Returns this result if the write was applied.
     *
     * @throws QuorateException otherwise; {@link QuorateException.OutcomeUnknown} if it may have been applied
     */
    default Applied orThrow() {
        if (this instanceof ConditionFailed failed) {
            throw QuorateException.conditionFailed("The key", failed.current());
        } else if (this instanceof NotApplied refused) {
            throw new QuorateException(refused.why());
        } else if (this instanceof Unknown unknown) {
            throw new QuorateException.OutcomeUnknown(unknown.detail());
        }
        return (Applied) this;
    }

    /**
     * The write is durable on a write quorum, and was applied exactly once.
     *
     * @param revision the revision of the new value, or of the deletion
     * @param existed whether the key existed before
     * @param sum the new value, for an addition
     * @param copies the replica counts; empty for a delete and for an item of a batch, unless more acknowledgements
     *     than the write quorum were requested
     * @param explanation the timeline, if it was requested
     */
    record Applied(
            Revision revision,
            boolean existed,
            OptionalLong sum,
            Optional<Copies> copies,
            Optional<Explanation> explanation)
            implements WriteResult {
        /** Creates a result without an explanation. */
        public Applied(Revision revision, boolean existed, OptionalLong sum, Optional<Copies> copies) {
            this(revision, existed, sum, copies, Optional.empty());
        }
    }

    /**
     * The replication state of a write.
     *
     * @param acks the replicas known to have it on disk when the response was sent, including the leader
     * @param replicas the replication factor
     * @param quorum the write quorum
     */
    record Copies(int acks, int replicas, int quorum) {}

    /**
     * The condition failed; nothing was written.
     *
     * @param current the key's current revision, or {@link Revision#NONE} if it does not exist
     */
    record ConditionFailed(Revision current) implements WriteResult {}

    /**
     * The write was not applied, and never will be.
     *
     * @param why the most recent error
     */
    record NotApplied(Refusal why) implements WriteResult {}

    /**
     * An attempt may have been accepted, but its outcome was not known by the deadline. The write may have been
     * applied, or may still be.
     *
     * @param idempotencyKey the key with which the same write can be retried to learn its outcome: within ten minutes
     *     if the caller chose it, otherwise within one minute. See {@link QuorateClient#write(io.quorate.api.Command,
     *     WriteResult.Unknown)}
     * @param detail a human-readable description
     */
    record Unknown(String idempotencyKey, String detail) implements WriteResult {}
}
