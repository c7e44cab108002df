package io.quorate.api;

import java.util.Optional;

/** The outcome of a write. */
public sealed interface Outcome {
    /**
     * The write is durable on the write quorum and has been applied.
     *
     * @param revision the revision of the new version, or of the deleting entry
     * @param existed whether the key existed before the write
     * @param acks the number of replicas known to have persisted it, including the leader
     * @param replicas the replication factor, N
     * @param quorum the write quorum, W
     * @param result the new number for {@link Command.Add}; for several commands, their encoded results
     * @param explanation the timing trace, if requested
     */
    record Applied(
            Revision revision,
            boolean existed,
            int acks,
            int replicas,
            int quorum,
            Optional<Bytes> result,
            Optional<Explanation> explanation)
            implements Outcome {
        /** An applied write without a timing trace. */
        public Applied(Revision revision, boolean existed, int acks, int replicas, int quorum, Optional<Bytes> result) {
            this(revision, existed, acks, replicas, quorum, result, Optional.empty());
        }

        /** An applied write without a return value. */
        public Applied(Revision revision, boolean existed, int acks, int replicas, int quorum) {
            this(revision, existed, acks, replicas, quorum, Optional.empty());
        }

        /** Returns a copy with the given number of acknowledgements. */
        public Applied with(int knownAcks) {
            return new Applied(revision, existed, knownAcks, replicas, quorum, result, explanation);
        }

        /** Returns a copy with the given timing trace. */
        public Applied with(Explanation trace) {
            return new Applied(revision, existed, acks, replicas, quorum, result, Optional.of(trace));
        }
    }

    /**
     * A condition failed, and nothing was written.
     *
     * @param current the key's revision, or {@link Revision#NONE} if it does not exist
     * @param item the index of the command whose condition failed, from 0
     */
    record ConditionFailed(Revision current, int item) implements Outcome {
        /** The condition of a single-command write failed. */
        public ConditionFailed(Revision current) {
            this(current, 0);
        }
    }

    /**
     * The write is definitely not in the log and will never be applied.
     *
     * @param problem the reason
     * @param detail a human-readable message
     */
    record NotApplied(Problem problem, String detail) implements Outcome {}

    /**
     * The write reached a log but was not confirmed in time: it may or may not have been applied.
     *
     * @param detail a human-readable message
     * @param forgotten whether the outcome can no longer be determined, because the session has discarded it or has
     *     expired. If the write has not been applied, it never will be
     */
    record Unknown(String detail, boolean forgotten) implements Outcome {
        /** An unknown outcome that a retry may still resolve. */
        public Unknown(String detail) {
            this(detail, false);
        }
    }
}
