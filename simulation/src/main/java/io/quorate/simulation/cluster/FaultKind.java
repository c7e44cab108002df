package io.quorate.simulation.cluster;

import java.util.Locale;

/** The kinds of faults. Each run uses a random subset. */
public enum FaultKind {
    /** A worker crashes and soon restarts. A prefix of its unsynced log survives. */
    CRASH(20),
    /** A worker is down long enough to be replaced. */
    ABSENCE(4),
    /** All workers crash. */
    CRASH_ALL(3),
    /** All workers but one crash and restart immediately. The remaining one is sometimes isolated. */
    CRASH_OTHERS(3),
    /** Messages between two workers are dropped in one direction. */
    CUT(8),
    /** A worker is cut off from the controllers, the other workers or both. */
    ISOLATION(8),
    /** A network partition splits the nodes into two groups. */
    SPLIT(4),
    /** Messages between two workers are delayed and reordered. */
    SLOW_LINK(6),
    /** A worker is paused, sometimes for longer than a lease. */
    PAUSE(8),
    /** A worker's wall clock jumps by up to hours, and its monotonic clock changes its rate. */
    CLOCK(4),
    /** The wall clocks of all nodes and clients are stepped together by hours, or corrected. */
    ALL_CLOCKS(2),
    SLOW_DISK(5),
    FULL_DISK(4),
    /** A worker restarts with an empty disk. */
    LOST_DISK(3),
    /** A block of a worker's log is corrupted. */
    DAMAGED_LOG(3),
    /** Some records of a worker's store are corrupted. */
    DAMAGED_STORE(0),
    /** A worker's disk is rolled back to a snapshot, and the worker may then be in a crash loop. */
    OLD_COPY(3),
    JOIN(2),
    /** A controller crashes and restarts. */
    CONTROLLER_CRASH(5),
    CONTROLLER_PAUSE(4),
    /** Another controller becomes active although the current one is healthy. */
    TAKEOVER(3),
    /** An operator changes REPLICAS and WRITE_QUORUM. */
    SETTINGS(2),
    /** An operator drains a worker, then cancels the drain or stops the empty worker. */
    DRAIN(0),
    /** An operator adds or removes controllers, safely or not. */
    GROUP(0),
    /** A rolling upgrade, in which some nodes are rolled back. */
    RELEASE(0),
    /** All controllers are lost except one with stale metadata, and an operator salvages the cluster. */
    LOST_CONTROLLERS(0),
    /** A worker takes a checkpoint and truncates its log. */
    CHECKPOINT(8),
    /** A worker compares its replicas with their leaders. */
    COMPARISON(3);

    private final int weight;

    FaultKind(int weight) {
        this.weight = weight;
    }

    /** Returns the relative probability of this kind; 0 if it is planned separately. */
    public int weight() {
        return weight;
    }

    /** Whether the fault has no single worker as its target. */
    public boolean isClusterWide() {
        return switch (this) {
            case CONTROLLER_CRASH,
                    CONTROLLER_PAUSE,
                    TAKEOVER,
                    SETTINGS,
                    JOIN,
                    SPLIT,
                    CRASH_ALL,
                    ALL_CLOCKS,
                    GROUP,
                    RELEASE,
                    LOST_CONTROLLERS -> true;
            default -> false;
        };
    }

    public String cliName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
