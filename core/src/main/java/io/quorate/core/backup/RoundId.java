package io.quorate.core.backup;

/**
 * Orders the rounds of backups. Messages about transactions carry the latest one that their sender knows, so that a
 * restore point is a consistent cut (Lai and Yang, "On distributed snapshots", 1987).
 *
 * @param epoch that of the active controller
 * @param nanos its monotonic clock
 */
public record RoundId(long epoch, long nanos) {
    /** Precedes all others. */
    public static final RoundId NONE = new RoundId(0, 0);

    public boolean isAfter(RoundId other) {
        return epoch == other.epoch ? nanos > other.nanos : epoch > other.epoch;
    }
}
