package io.quorate.core.log;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import java.util.Optional;

/**
 * What an entry does to a partition. It has only effects and no conditions, so that replicas apply it without reading.
 */
public sealed interface Change {
    /** The client's key that it concerns, if any. */
    default Optional<Bytes> clientKey() {
        return switch (this) {
            case Put put -> Optional.of(put.key());
            case Delete delete -> Optional.of(delete.key());
            case Expire expire -> expire.space() == Space.KEYS ? Optional.of(expire.key()) : Optional.empty();
            case RecordOutcome _, RenewSession _, Clear _, Time _, Barrier _, Checksum _ -> Optional.empty();
        };
    }

    /**
     * Gives the key this record. An entry changes a key at most once.
     *
     * @param key 1 to {@link io.quorate.api.Limits#MAX_KEY_BYTES} bytes
     * @param record its revision is the entry's (term, index)
     */
    record Put(Bytes key, Record record) implements Change {}

    /** Removes the key. */
    record Delete(Bytes key) implements Change {}

    /** Removes all clients' keys. The entry changes no other key. */
    record Clear() implements Change {}

    /** Removes a record that has expired. */
    record Expire(Space space, Bytes key) implements Change {}

    /**
     * Remembers the outcome of a write that its client may repeat, as the answer to repetitions, or opens a session.
     *
     * @param id one of {@link IdempotencyIds}, which does not exist yet
     * @param record its value is the outcome or the session's state; it expires when it need not be kept any longer
     */
    record RecordOutcome(Bytes id, Record record) implements Change {}

    /**
     * Updates a session in which something was written.
     *
     * @param id of the session, which exists
     * @param record its value is the session's state; it expires when the session ends without a further write
     */
    record RenewSession(Bytes id, Record record) implements Change {}

    /** Changes nothing but log time, so that records that have expired by it are gone on every replica. */
    record Time() implements Change {}

    /** The first entry of a term. Once it is committed, the leader serves. */
    record Barrier() implements Change {}

    /**
     * Makes the replicas that take part in a comparison take a digest of their state right after this entry.
     *
     * @param comparison identifies the comparison
     */
    record Checksum(long comparison) implements Change {}
}
