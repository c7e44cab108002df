package io.quorate.core.port;

/**
 * Something that the active controller noticed or decided.
 *
 * @param atMillis by its wall clock; for several partitions, the time of the first
 * @param who the process that it is about; empty for an election, which has no winner yet
 * @param partitions how many it concerns; 0 if it is about a process alone
 * @param what happened, as a sentence without its full stop
 * @param why empty if there is nothing to add
 */
public record ClusterEvent(long atMillis, Kind kind, String who, int partitions, String what, String why) {
    /** How many events a controller keeps; the oldest make room. */
    public static final int MAX_RETAINED = 500;

    /** What can happen. */
    public enum Kind {
        ACTIVE,
        REGISTERED,
        SUSPECTED,
        DOWN,
        BACK,
        FORGOTTEN,
        ELECTION,
        ELECTED,
        REPLACED,
        /** The controller's wall clock was stepped. */
        STEPPED,
        /** A worker's wall clock differs from the controller's. */
        SKEWED
    }
}
