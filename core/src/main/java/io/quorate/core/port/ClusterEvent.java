package io.quorate.core.port;

/**
 * An event that the active controller observed or caused.
 *
 * @param atMillis by its wall clock; for several partitions, the time of the first
 * @param who the node concerned; empty for the start of an election
 * @param partitions the number of partitions affected; 0 for a node event
 * @param what a sentence without a full stop
 * @param why the cause; may be empty
 */
public record ClusterEvent(long atMillis, Kind kind, String who, int partitions, String what, String why) {
    /** The number of events that a controller retains. */
    public static final int MAX_RETAINED = 500;

    /** The type of an event. */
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
