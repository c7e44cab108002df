package io.quorate.transfer.importer;

import io.quorate.transfer.collection.EvictingDatabase;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The cluster that a transfer uses.
 *
 * @param id its UUID, which a resumed transfer must match; empty if unknown
 * @param partitions 0 if unknown
 * @param evicting asks for the databases that evict, by their stored numbers
 */
public record ClusterInfo(String id, int partitions, Supplier<Map<Integer, EvictingDatabase>> evicting) {
    public static final ClusterInfo UNKNOWN = new ClusterInfo("", 0, Map::of);

    /** Returns the cluster for a transfer that may make it evict. */
    public ClusterInfo withoutLimits() {
        return new ClusterInfo(id, partitions, Map::of);
    }
}
