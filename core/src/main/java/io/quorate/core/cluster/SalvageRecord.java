package io.quorate.core.cluster;

import java.util.List;

/**
 * The durable record of a salvage: an unsafe recovery that an operator ran after a loss beyond automatic repair.
 *
 * @param atMillis the wall-clock time of the salvage
 * @param lostWorkers the workers whose disks were abandoned
 * @param partitions the partitions that may have lost acknowledged writes
 */
public record SalvageRecord(Kind kind, long atMillis, List<String> lostWorkers, List<Integer> partitions) {
    public SalvageRecord {
        lostWorkers = List.copyOf(lostWorkers);
        partitions = List.copyOf(partitions);
    }

    /** What was lost. */
    public enum Kind {
        /** So many replicas of some partitions that no fence quorum remained. */
        REPLICAS,
        /** A majority of the controllers. */
        CONTROLLERS
    }
}
