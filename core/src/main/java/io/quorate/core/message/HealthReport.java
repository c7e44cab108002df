package io.quorate.core.message;

import java.util.List;

/**
 * What a worker has measured in about a second. The component names are JSON members.
 *
 * @param syncMicros the mean time of the log's syncs, or else the age of the running one; 0 without any
 * @param loggedBytes how much those syncs have written
 * @param silent the workers that do not reply to this one
 * @param lossy the workers whose replies are delayed by lost packets
 * @param commands how many its leaders have received in a second
 * @param busiest the partitions with most of them
 */
public record HealthReport(
        long syncMicros,
        long loggedBytes,
        List<String> silent,
        List<String> lossy,
        long commands,
        List<PartitionLoad> busiest) {
    public static final HealthReport EMPTY = new HealthReport(0, 0, List.of(), List.of(), 0, List.of());

    /** A faster disk never counts as slow, however fast the others are. */
    public static final long SLOW_SYNC_MICROS = 25_000;

    public HealthReport {
        silent = List.copyOf(silent);
        lossy = List.copyOf(lossy);
        busiest = List.copyOf(busiest);
    }

    /**
     * @param commands in a second
     * @param databases the unsharded databases that they were for: their codes in a heartbeat, and their numbers in a view
     */
    public record PartitionLoad(int partition, long commands, List<Integer> databases) {
        public PartitionLoad {
            databases = List.copyOf(databases);
        }
    }

    public boolean hasSymptoms() {
        return syncMicros >= SLOW_SYNC_MICROS || !silent.isEmpty() || !lossy.isEmpty();
    }
}
