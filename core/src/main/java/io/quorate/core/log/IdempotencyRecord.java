package io.quorate.core.log;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import java.util.Optional;

/**
 * What became of a write that its client may repeat.
 *
 * @param fingerprint of the write; a repetition has the same
 * @param status how it ended
 * @param revision the one that it wrote or, if its condition failed, the one that the key had
 * @param item the number of the command whose condition failed, from 0
 * @param existed whether the key was there before
 * @param result what the command answered besides that
 */
public record IdempotencyRecord(
        long fingerprint, Status status, Revision revision, int item, boolean existed, Optional<Bytes> result) {
    /** The outcome of a write that has only one command, or that was applied. */
    public IdempotencyRecord(
            long fingerprint, Status status, Revision revision, boolean existed, Optional<Bytes> result) {
        this(fingerprint, status, revision, 0, existed, result);
    }

    /** How a write ended. */
    public enum Status {
        /** The write was applied. */
        APPLIED,
        /** The write's condition did not hold. */
        CONDITION_FAILED,
        /** The write adds to a value that is not a whole number, or the sum would not be one. */
        NOT_AN_INTEGER
    }
}
