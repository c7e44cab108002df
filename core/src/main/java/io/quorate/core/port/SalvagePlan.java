package io.quorate.core.port;

import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.SalvageRecord;
import java.util.List;
import java.util.Optional;

/**
 * What going on after a loss would give up. A person confirms it by naming {@code gone}.
 *
 * @param problem why it cannot be done now, in one line
 * @param gone the workers that are silent, or whose earlier disk is missed; such a disk is set aside if it returns
 * @param losses the partitions that may lose acknowledged writes
 * @param warnings what else may be lost, a sentence each
 */
public record SalvagePlan(
        SalvageRecord.Kind kind,
        Optional<String> problem,
        List<String> gone,
        List<Loss> losses,
        List<String> warnings) {
    /**
     * A partition that loses whatever was written beyond the log of its first survivor, or all keys if there is none.
     *
     * @param committedIndex the greatest index that any replica, lost or not, was heard to have committed
     */
    public record Loss(int partition, long committedIndex, List<Survivor> survivors) {}

    /** A replica that is left, the end of its log, and whether part of its state does not read back. */
    public record Survivor(String worker, LogPosition last, boolean damaged) {}
}
