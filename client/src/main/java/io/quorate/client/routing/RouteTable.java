package io.quorate.client.routing;

import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.client.protocol.Target;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * One version of the partition map.
 *
 * @param cluster the cluster's UUID; empty before it is initialized
 * @param version increases with every change
 * @param partitions the number of partitions; 0 before the cluster is initialized
 * @param partitioner empty if this release does not know it; the workers then forward the requests
 * @param routes the worker IDs of each partition's leader and members; absent without a configuration
 * @param workers by ID, in the order in which they are tried
 * @param databasePartitions by the database's number, and -1 for the sharded one; empty if the node did not tell
 */
public record RouteTable(
        String cluster,
        long version,
        int partitions,
        Optional<Partitioner> partitioner,
        Map<Integer, List<String>> routes,
        Map<String, KnownWorker> workers,
        List<Integer> databasePartitions)
        implements Router.Routes {
    /** Returns a table that routes every key to these workers, in this order. */
    public static RouteTable of(List<KnownWorker> workers) {
        Map<String, KnownWorker> byAddress = new LinkedHashMap<>();
        workers.forEach(worker -> byAddress.put(worker.address().toString(), worker));
        return new RouteTable("", 0, 0, Optional.empty(), Map.of(), byAddress, List.of());
    }

    /** Whether this map is newer than the other, or belongs to a different cluster. The version does not cover the databases. */
    boolean replaces(RouteTable other) {
        return !cluster.equals(other.cluster)
                || version > other.version
                || (version == other.version
                        && !databasePartitions.isEmpty()
                        && !databasePartitions.equals(other.databasePartitions));
    }

    @Override
    public OptionalInt partition(Target key) {
        int database = key.database();
        if (database >= databasePartitions.size()) {
            return OptionalInt.empty();
        }
        if (database >= 0 && databasePartitions.get(database) >= 0) {
            return OptionalInt.of(databasePartitions.get(database));
        }
        return partitions > 0 && partitioner.isPresent()
                ? OptionalInt.of(new Partitioning(partitions, partitioner.get()).of(key.name()))
                : OptionalInt.empty();
    }

    /**
     * Returns the workers for a key, best first: its leader, its other replicas, and then all others.
     *
     * @param offset rotates the replicas
     * @param region unless it is empty, the replicas in it come first
     */
    public List<KnownWorker> candidates(Target key, int offset, String region) {
        Set<KnownWorker> best = new LinkedHashSet<>();
        routes.getOrDefault(partition(key).orElse(-1), List.of()).stream()
                .filter(workers::containsKey)
                .forEach(id -> best.add(workers.get(id)));
        int replicas = best.size();
        best.addAll(workers.values());
        List<KnownWorker> all = new ArrayList<>(best);
        Collections.rotate(all.subList(0, replicas), -Math.floorMod(offset, Math.max(1, replicas)));
        if (!region.isEmpty()) {
            all.subList(0, replicas)
                    .sort(Comparator.comparing(worker -> !worker.region().equals(region)));
        }
        return all;
    }
}
