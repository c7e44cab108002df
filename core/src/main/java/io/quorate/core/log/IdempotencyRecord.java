package io.quorate.core.log;

import io.quorate.api.Bytes;
import io.quorate.api.Revision;
import java.util.Optional;

/**
 * The stored outcome of an idempotent write, which is returned when the client retries.
 *
 * @param fingerprint a hash of the request; a retry has the same one
 * @param revision the revision written or, if the condition failed, the key's revision at that time
 * @param item the zero-based index of the command whose condition failed
 * @param existed whether the key existed before the write
 * @param result the command's return value, if any
 */
public record IdempotencyRecord(
        long fingerprint, Status status, Revision revision, int item, boolean existed, Optional<Bytes> result) {

    public enum Status {
        APPLIED,
        CONDITION_FAILED,
        /** An increment found a value that is not an integer, or would overflow. */
        NOT_AN_INTEGER
    }
}
