package io.quorate.core.cluster;

import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The partition map: the leader and replicas of every partition.
 *
 * @param version increases with every change; 0 for an empty map
 * @param cluster the cluster's UUID; empty before the cluster is created
 * @param partitions the number of partitions; 0 before the cluster is created
 * @param replicas N for new configurations
 * @param writeQuorum W for new configurations
 * @param routes by partition; a partition is absent until it has a configuration
 * @param workers the addresses of the registered workers, by ID
 * @param regions the regions of the workers that have one, by ID
 */
public record ClusterMap(
        long version,
        Optional<UUID> cluster,
        int partitions,
        int replicas,
        int writeQuorum,
        Map<Integer, PartitionRoute> routes,
        Map<String, WorkerAddress> workers,
        Map<String, String> regions,
        Partitioner partitioner) {

    /** The map of a worker that has not yet reached a controller. */
    public static final ClusterMap EMPTY = new ClusterMap(0, Optional.empty(), 0, 0, 0, Map.of(), Map.of());

    public ClusterMap {
        routes = RouteTable.of(routes);
        workers = Collections.unmodifiableSortedMap(new TreeMap<>(workers));
        regions = Collections.unmodifiableSortedMap(new TreeMap<>(regions));
    }

    public ClusterMap(
            long version,
            Optional<UUID> cluster,
            int partitions,
            int replicas,
            int writeQuorum,
            Map<Integer, PartitionRoute> routes,
            Map<String, WorkerAddress> workers) {
        this(version, cluster, partitions, replicas, writeQuorum, routes, workers, Map.of(), Partitioner.SHA256);
    }

    public ClusterMap withRegions(Map<String, String> known) {
        return new ClusterMap(version, cluster, partitions, replicas, writeQuorum, routes, workers, known, partitioner);
    }

    public ClusterMap withWorkers(Map<String, WorkerAddress> addresses) {
        return new ClusterMap(
                version, cluster, partitions, replicas, writeQuorum, routes, addresses, regions, partitioner);
    }

    public ClusterMap withPartitioner(Partitioner chosen) {
        return new ClusterMap(version, cluster, partitions, replicas, writeQuorum, routes, workers, regions, chosen);
    }

    /** Returns a newer map, of which only the changed routes and workers are given. */
    public ClusterMap updated(ClusterMap changes) {
        Map<String, WorkerAddress> nextWorkers = new TreeMap<>(workers);
        nextWorkers.putAll(changes.workers);
        Map<String, String> nextRegions = new TreeMap<>(regions);
        changes.workers.keySet().forEach(nextRegions::remove);
        nextRegions.putAll(changes.regions);
        return new ClusterMap(
                changes.version,
                changes.cluster,
                changes.partitions,
                changes.replicas,
                changes.writeQuorum,
                RouteTable.of(routes).with(changes.routes),
                nextWorkers,
                nextRegions,
                changes.partitioner);
    }

    /**
     * Returns how the cluster, which must have been created, maps keys to partitions. That never changes, so a thread may keep
     * the result.
     */
    public Partitioning partitioning() {
        return new Partitioning(partitions, partitioner);
    }

    /** Returns the partition's route, or empty if it has no configuration yet. */
    public Optional<PartitionRoute> route(int partition) {
        return Optional.ofNullable(RouteTable.of(routes).at(partition));
    }

    /** Returns the number of worker processes. */
    public int processes() {
        return (int) workers.keySet().stream().map(LoopId::processOf).distinct().count();
    }

    /** Whether this map is newer, or has the same version and more regions. */
    public boolean supersedes(ClusterMap other) {
        return version > other.version || (version == other.version && regions.size() > other.regions.size());
    }
}
