package io.quorate.core.log;

import io.quorate.api.Bytes;
import io.quorate.api.Record;
import java.util.Optional;

/** One effect of a log entry. Changes are unconditional, so replicas apply them without reading. */
public sealed interface Change {
    /** Returns the client key that this change affects, if any. */
    default Optional<Bytes> clientKey() {
        return switch (this) {
            case Put put -> Optional.of(put.key());
            case Delete delete -> Optional.of(delete.key());
            case Expire expire -> expire.space() == Space.KEYS ? Optional.of(expire.key()) : Optional.empty();
            case PutPage _,
                    DeletePage _,
                    RecordOutcome _,
                    PutSystem _,
                    Publish _,
                    Clear _,
                    Time _,
                    Barrier _,
                    Checksum _ -> Optional.empty();
        };
    }

    /**
     * Sets a key. An entry changes a key at most once.
     *
     * @param key 1 to {@link io.quorate.api.Limits#MAX_STORED_KEY_BYTES} bytes
     * @param record its revision is the entry's (term, index) or that of a transaction's intent
     */
    record Put(Bytes key, Record record) implements Change {}

    record Delete(Bytes key) implements Change {}

    /**
     * Stores a page of a collection. The same entry, or staged write, sets its key.
     *
     * @param record its revision is the entry's. A page never expires. A {@linkplain PageKeys#garbage garbage record} is
     *     made to expire at once, so that the store's search for expired records finds it
     */
    record PutPage(Bytes key, Record record) implements Change {
        public PutPage {
            if (PageKeys.isGarbage(key)) {
                record = record.withTimes(record.modifiedMillis(), record.modifiedMillis());
            }
        }
    }

    /** Removes a page, or all pages of a collection if the key {@linkplain PageKeys#isId is an ID}. */
    record DeletePage(Bytes key) implements Change {}

    /**
     * Removes the client keys and the pages in the ranges. The same entry changes no other key.
     *
     */
    record Clear(KeyRanges keys) implements Change {
        public Clear() {
            this(KeyRanges.ALL);
        }
    }

    /** Removes an expired record, or a system record that has served its purpose. */
    record Expire(Space space, Bytes key) implements Change {}

    /**
     * Stores the outcome of an idempotent write so that retries return it, or opens a session.
     *
     * @param id one of the {@link SystemKeys}; must not exist yet
     * @param record holds the outcome or the session state, and expires at the end of the retention period
     */
    record RecordOutcome(Bytes id, Record record) implements Change {}

    /**
     * Stores a record of {@link Space#SYSTEM} that adds nothing to the count of idempotency keys and sessions: an existing
     * session, a retry record, a row of the transaction table, a staged part or the notification setting.
     *
     * @param record holds the state, and expires when it is no longer needed
     */
    record PutSystem(Bytes id, Record record) implements Change {}

    /** Delivers a message to subscribers once the entry is committed. It changes no state. */
    record Publish(Publication publication) implements Change {}

    /** Only advances log time, so that records expire on every replica. */
    record Time() implements Change {}

    /** The first entry of a term. Once it is committed, the leader serves. */
    record Barrier() implements Change {}

    /** Makes the replicas that take part in the consistency check {@code comparison} digest their state here. */
    record Checksum(long comparison) implements Change {}
}
