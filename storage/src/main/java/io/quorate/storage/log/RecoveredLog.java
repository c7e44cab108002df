package io.quorate.storage.log;

/** The result of opening a log. */
public sealed interface RecoveredLog {
    /**
     * The log is intact and accepts appends.
     *
     * @param firstSequence the oldest record replayed, or {@code lastSequence + 1} if there was none
     * @param lastSequence the newest record, or 0 for a new log; the next append gets the following number
     */
    record Clean(SharedLog log, long firstSequence, long lastSequence) implements RecoveredLog {}

    /**
     * Durable data is unreadable. Nothing was changed and no log is open. The replayed records must be discarded,
     * because any partition's records may be missing.
     *
     * @param segment the file in which the replay stopped
     * @param offsetBytes the offset in that file
     * @param lastSequence the last readable record, or 0
     * @param knownSequence the highest record that is known to have existed
     * @param reason a one-line message for the operator
     */
    record Corrupt(String segment, long offsetBytes, long lastSequence, long knownSequence, String reason)
            implements RecoveredLog {}

    /**
     * The log has an unsupported format version. Nothing was changed and no log is open.
     *
     * @param segment the file with that version
     * @param reason a one-line message for the operator
     */
    record UnsupportedVersion(String segment, int version, String reason) implements RecoveredLog {}
}
