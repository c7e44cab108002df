package io.quorate.core.watch;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import java.util.OptionalInt;
import java.util.UUID;

/**
 * The partitions that a watch covers: {@code count} partitions from {@code first} on.
 *
 * @param partitions the number of partitions in the cluster
 */
public record WatchScope(UUID cluster, int partitions, int first, int count) {
    public WatchScope {
        if (first < 0 || count < 1 || count > (long) partitions - first) {
            throw new IllegalArgumentException(
                    "partitions %d to %d of %d".formatted(first, first + count - 1, partitions));
        }
    }

    /** Returns the scope of all partitions that can hold a key with the prefix. */
    public static WatchScope of(UUID cluster, Partitioning partitioning, Bytes prefix) {
        int partitions = partitioning.partitions();
        OptionalInt only = partitioning.ofAll(prefix);
        return only.isPresent()
                ? new WatchScope(cluster, partitions, only.getAsInt(), 1)
                : new WatchScope(cluster, partitions, 0, partitions);
    }
}
