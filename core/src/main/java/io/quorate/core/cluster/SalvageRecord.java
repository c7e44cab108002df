package io.quorate.core.cluster;

import java.util.List;

/**
 * The lasting note that a person had the cluster go on after a loss that it could not heal.
 *
 * @param atMillis when, on the wall clock
 * @param lostWorkers the workers whose disks were given up
 * @param partitions those that may have lost acknowledged writes
 */
public record SalvageRecord(Kind kind, long atMillis, List<String> lostWorkers, List<Integer> partitions) {
    public SalvageRecord {
        lostWorkers = List.copyOf(lostWorkers);
        partitions = List.copyOf(partitions);
    }

    /** What was lost. */
    public enum Kind {
        /** So many replicas of some partitions that no fence could complete. */
        REPLICAS,
        /** The majority of the controllers. */
        CONTROLLERS
    }
}
