package io.quorate.cli.transfer;

/** What became of a record that was to be written. */
sealed interface RecordOutcome {
    /** The record was written. */
    record Written() implements RecordOutcome {}

    /** The key exists, and only keys that do not were to be written. */
    record Existing() implements RecordOutcome {}

    /** The key exists, and that it was this import that wrote it is possible: an earlier answer was lost. */
    record WrittenOrExisting() implements RecordOutcome {}

    /** The record cannot be written, now or later. */
    record Rejected(int exitCode, String detail) implements RecordOutcome {}

    /**
     * The record may be unwritten, for a reason that has nothing to do with it.
     *
     * @param unknown whether it may be written nevertheless
     */
    record Failed(int exitCode, boolean unknown, String detail) implements RecordOutcome {}
}
