package io.quorate.acceptance.torture.cluster;

import java.util.Locale;

/** The types of injected faults. */
public enum FaultType {
    /** A worker is killed and started again, at once or after its replicas have been replaced. */
    KILL,
    /** All nodes are killed at once and restarted. */
    KILL_ALL,
    /** A worker is killed, and loses the records that it has not synced. */
    POWER_LOSS,
    /** The same happens to all nodes at once. */
    POWER_LOSS_ALL,
    /** The active controller is killed and started again. */
    KILL_CONTROLLER,
    /** A worker is suspended for a while. */
    PAUSE,
    /** A controller is suspended for a while. */
    PAUSE_CONTROLLER,
    /** A worker is killed and restarted with an empty data directory. */
    LOSE_DISK,
    /** A worker restarts from a snapshot of its disk while the only other replica with the later writes is down. */
    OLD_DISK,
    /** A worker is shut down gracefully and restarted. */
    RESTART,
    /** A network partition between some nodes, in one direction or both. */
    CUT,
    /** The disk of a worker fills up and is freed again. */
    FILL_DISK,
    /** The backup directory is temporarily unavailable. */
    TARGET_AWAY,
    /** The syncs of a worker or of the active controller are slow, or do not return. */
    SLOW_DISK,
    /** A fifth of the packets between a worker and the other nodes are lost. */
    PACKET_LOSS;

    /** The name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
