package io.quorate.core.backup;

import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.RedisConfig;
import java.util.List;
import java.util.Optional;

/**
 * A point in time to which a cluster can be restored. It contains every write acknowledged before {@code startedMillis}
 * and no write issued after {@code endedMillis}. Both are wall-clock times of the active controller.
 *
 * @param positions the last committed entry of each partition, reported by a leader that confirmed its leadership
 * @param redis the cluster's Redis settings at {@code endedMillis}; absent in the backups of releases before 0.6.0
 */
public record RestorePoint(
        long startedMillis,
        long endedMillis,
        List<LogPosition> positions,
        Partitioner partitioner,
        Optional<RedisConfig> redis) {
    public RestorePoint {
        positions = List.copyOf(positions);
    }

    /** Whether both restore the same keys and settings. */
    public boolean hasStateOf(RestorePoint other) {
        return positions.equals(other.positions) && redis.equals(other.redis);
    }

    /** Returns how the cluster mapped keys to partitions. */
    public Partitioning partitioning() {
        return new Partitioning(positions.size(), partitioner);
    }

    /** The catalog page of a restore point, and its index on that page. */
    public record Location(String page, int number) {}
}
