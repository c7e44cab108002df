package io.quorate.core.cluster;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Who leads and keeps which partition, in one version.
 *
 * @param version grows with every change; 0 for an empty map
 * @param cluster the cluster's UUID, empty before it was created
 * @param partitions the number of partitions, 0 before the cluster was created
 * @param replicas N of new configurations
 * @param writeQuorum W of new configurations
 * @param routes by partition; a partition without a first configuration is absent
 * @param workers addresses of the registered workers by id
 * @param regions by id, of the workers that are in one; none below {@link #REGIONS_LEVEL}
 */
public record ClusterMap(
        long version,
        Optional<UUID> cluster,
        int partitions,
        int replicas,
        int writeQuorum,
        Map<Integer, PartitionRoute> routes,
        Map<String, WorkerAddress> workers,
        Map<String, String> regions) {
    /** From this level on workers are told the regions, and read each other's replicas. */
    public static final int REGIONS_LEVEL = 3;

    /** The map of a worker that has not heard from a controller. */
    public static final ClusterMap EMPTY = new ClusterMap(0, Optional.empty(), 0, 0, 0, Map.of(), Map.of());

    public ClusterMap {
        routes = java.util.Collections.unmodifiableMap(new TreeMap<>(routes));
        workers = java.util.Collections.unmodifiableMap(new TreeMap<>(workers));
        regions = java.util.Collections.unmodifiableMap(new TreeMap<>(regions));
    }

    /** A map without regions. */
    public ClusterMap(
            long version,
            Optional<UUID> cluster,
            int partitions,
            int replicas,
            int writeQuorum,
            Map<Integer, PartitionRoute> routes,
            Map<String, WorkerAddress> workers) {
        this(version, cluster, partitions, replicas, writeQuorum, routes, workers, Map.of());
    }

    /** This map with these regions. */
    public ClusterMap withRegions(Map<String, String> known) {
        return new ClusterMap(version, cluster, partitions, replicas, writeQuorum, routes, workers, known);
    }

    /** The route of the partition, if it has a configuration. */
    public Optional<PartitionRoute> route(int partition) {
        return Optional.ofNullable(routes.get(partition));
    }

    /** Whether it is a later one, or the same with the regions that the other lacks. */
    public boolean supersedes(ClusterMap other) {
        return version > other.version || (version == other.version && regions.size() > other.regions.size());
    }
}
