package io.quorate.api;

/** A change to one key, made by a log entry. */
public sealed interface KeyChange {
    /** The approximate size of a change in a response, in bytes, excluding its key and record. */
    int FIXED_BYTES = 96;

    /** The key that changed. */
    Bytes key();

    /** The revision of the key's new version, or the log entry that removed the key. */
    Revision revision();

    /** The index of the change within its entry, from 0. */
    int item();

    /** The log time of the entry, in Unix milliseconds. */
    long logTimeMillis();

    /** The approximate size of the change in a response, in bytes. */
    default long bytes() {
        return (long) FIXED_BYTES + key().length();
    }

    /** The key was set to this record. */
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

    /** A client deleted the key, which may not have existed. */
    record Deleted(Bytes key, Revision revision, int item, long logTimeMillis) implements KeyChange {}

    /** The key expired and was removed. */
    record Expired(Bytes key, Revision revision, int item, long logTimeMillis) implements KeyChange {}
}
