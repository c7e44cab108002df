package io.quorate.api;

/** A change that one entry of a partition's log made to one key. */
public sealed interface KeyChange {
    /** Roughly how many bytes a change takes in an answer besides its key and its record. */
    int FIXED_BYTES = 96;

    /** The key that changed. */
    Bytes key();

    /** The log entry that made the change. */
    Revision revision();

    /** The change's place among the changes of its entry, from 0. */
    int item();

    /** When the entry was written, by its partition's clock, in milliseconds since 1970. */
    long logTimeMillis();

    /** Roughly how many bytes the change takes in an answer. */
    default long bytes() {
        return (long) FIXED_BYTES + key().length();
    }

    /** The key has this record. */
    record Put(Bytes key, Record record, int item, long logTimeMillis) implements KeyChange {
        @Override
        public Revision revision() {
            return record.revision();
        }

        @Override
        public long bytes() {
            return (long) FIXED_BYTES + key.length() + record.bytes();
        }
    }

    /** A client deleted the key, which may not have been there. */
    record Deleted(Bytes key, Revision revision, int item, long logTimeMillis) implements KeyChange {}

    /** The key's time to live ran out, and it was removed. */
    record Expired(Bytes key, Revision revision, int item, long logTimeMillis) implements KeyChange {}
}
