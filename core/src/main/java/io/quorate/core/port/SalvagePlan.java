package io.quorate.core.port;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.SalvageRecord;
import java.util.List;
import java.util.Optional;

/**
 * What a salvage would discard. An operator confirms the plan by repeating {@code gone}.
 *
 * @param problem why the salvage cannot run now
 * @param gone the workers that are unreachable or have lost their former disk; such a disk is quarantined if it returns
 * @param losses the partitions that may lose acknowledged writes
 * @param warnings other possible losses, one sentence each
 */
public record SalvagePlan(
        SalvageRecord.Kind kind,
        Optional<String> problem,
        List<String> gone,
        List<Loss> losses,
        List<String> warnings) {
    /**
     * A partition that loses all writes beyond the log of its first survivor, or all keys if there is no survivor.
     *
     * @param committedIndex the highest commit index that any replica, lost or not, has reported
     */
    public record Loss(int partition, long committedIndex, List<Survivor> survivors) {}

    /** A surviving replica, its last log position, and whether part of its state is unreadable. */
    public record Survivor(String worker, LogPosition last, boolean damaged) {}
}
