package io.quorate.core.wire;

import static io.quorate.core.wire.Codec.entry;
import static io.quorate.core.wire.Codec.list;
import static io.quorate.core.wire.Codec.optional;
import static io.quorate.core.wire.Codec.record;
import static io.quorate.core.wire.Codecs.ADDRESS;
import static io.quorate.core.wire.Codecs.CONFIGURATION;
import static io.quorate.core.wire.Codecs.INT;
import static io.quorate.core.wire.Codecs.LEARNERS;
import static io.quorate.core.wire.Codecs.LONG;
import static io.quorate.core.wire.Codecs.MEMBER;
import static io.quorate.core.wire.Codecs.NAME;
import static io.quorate.core.wire.Codecs.PARTITION;
import static io.quorate.core.wire.Codecs.UUID128;
import static io.quorate.core.wire.Codecs.text;

import io.quorate.api.Limits;
import io.quorate.api.Partitioner;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.cluster.WorkerAddress;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;

/** The layout of the partition map. */
final class MapCodecV1 {
    private static final Codec<String> REGION = text(4_096);

    private static final Codec<PartitionRoute> ROUTE = record(f -> new PartitionRoute(
            f.field(PARTITION, PartitionRoute::partition),
            f.field(LONG, PartitionRoute::term),
            f.field(optional(MEMBER), PartitionRoute::leader),
            f.field(LONG, PartitionRoute::establishedTerm),
            f.field(CONFIGURATION, PartitionRoute::configuration),
            f.field(LEARNERS, PartitionRoute::learners)));

    private static final Codec<Map<Integer, PartitionRoute>> ROUTES = ascending(
            Limits.MAX_PARTITIONS, ROUTE.as(MapCodecV1::routeOf, route -> Map.entry(route.partition(), route)));

    static final Codec<ClusterMap> WITHOUT_REGIONS = record(f -> new ClusterMap(
            f.field(LONG, ClusterMap::version),
            f.field(optional(UUID128), ClusterMap::cluster),
            f.field(INT, ClusterMap::partitions),
            f.field(INT, ClusterMap::replicas),
            f.field(INT, ClusterMap::writeQuorum),
            f.field(ROUTES, ClusterMap::routes),
            f.field(ascending(WireLimits.MAX_WORKERS, entry(NAME, ADDRESS)), ClusterMap::workers)));

    /** The map, then each worker's region or an empty text. At least one worker has a region. */
    static final Codec<ClusterMap> WITH_REGIONS = record(f -> {
        ClusterMap map = withRegions(f);
        if (map.regions().isEmpty()) {
            throw new IllegalArgumentException("no worker has a region");
        }
        return map;
    });

    /** The map, each worker's region, each worker's Redis endpoints, and the partitioner. */
    static final Codec<ClusterMap> WITH_REDIS = record(f -> {
        ClusterMap plain = withRegions(f);
        Map<String, WorkerAddress> workers = new TreeMap<>(plain.workers());
        workers.replaceAll((_, address) -> address.withRedis(f.field(Codecs.REDIS_ENDPOINTS, _ -> address.redis())));
        ClusterMap map =
                plain.withWorkers(workers).withPartitioner(f.field(Codecs.PARTITIONER, ClusterMap::partitioner));
        if (!needsRedisLayout(map)) {
            throw new IllegalArgumentException("the map has neither Redis endpoints nor slots");
        }
        return map;
    });

    private MapCodecV1() {}

    /** Whether only {@link #WITH_REDIS} can hold the map. */
    static boolean needsRedisLayout(ClusterMap map) {
        return map.partitioner() != Partitioner.SHA256
                || map.workers().values().stream()
                        .anyMatch(address -> !address.redis().equals(RedisEndpoints.NONE));
    }

    private static ClusterMap withRegions(Codec.Fields<ClusterMap> f) {
        ClusterMap map = f.field(WITHOUT_REGIONS, whole -> whole);
        Map<String, String> regions = new TreeMap<>();
        for (String id : map.workers().keySet()) {
            regions.put(id, f.field(REGION, whole -> whole.regions().getOrDefault(id, "")));
        }
        regions.values().removeIf(String::isEmpty);
        return map.withRegions(regions);
    }

    private static PartitionRoute routeOf(Map.Entry<Integer, PartitionRoute> entry) {
        if (entry.getKey() != entry.getValue().partition()) {
            throw new IllegalArgumentException("route of another partition under key " + entry.getKey());
        }
        return entry.getValue();
    }

    /** Describes a list of entries in strictly ascending key order. */
    private static <K extends Comparable<K>, V> Codec<Map<K, V>> ascending(int max, Codec<Map.Entry<K, V>> entry) {
        return list(max, entry).as(map -> new ArrayList<>(map.entrySet()), entries -> {
            TreeMap<K, V> map = new TreeMap<>();
            for (Map.Entry<K, V> each : entries) {
                if (!map.isEmpty() && each.getKey().compareTo(map.lastKey()) <= 0) {
                    throw new IllegalArgumentException("key " + each.getKey() + " after " + map.lastKey());
                }
                map.put(each.getKey(), each.getValue());
            }
            return map;
        });
    }
}
