package io.quorate.core.backup;

import io.quorate.core.cluster.LogPosition;
import java.util.List;

/**
 * A moment to which a cluster can be restored. It has every write that was acknowledged before it began, and none that
 * was begun after it ended. Both times are by the active controller's clock, in milliseconds since 1970.
 *
 * @param ends the last committed entry of each partition, told by a leader that proved that it led
 */
public record RestorePoint(long startedMillis, long endedMillis, List<LogPosition> ends) {
    public RestorePoint {
        ends = List.copyOf(ends);
    }

    /** Where a mark stands in the catalog: on which page, and as which of its marks. */
    public record Location(String page, int number) {}
}
