package io.quorate.client.routing;

import static io.quorate.client.json.RequiredMembers.require;
import static io.quorate.client.json.RequiredMembers.required;

import io.quorate.api.Limits;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.client.http.Address;
import io.quorate.client.json.Json;
import io.quorate.client.json.RequiredMembers;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Parses the response to {@code GET /map}. Unknown members are ignored. */
final class RouteTableReader {
    private RouteTableReader() {}

    /** Returns the map, or empty if the number of partitions or an address is missing or invalid. */
    static Optional<RouteTable> read(Json map) {
        return RequiredMembers.parse(map, members -> {
            long partitions = members.number("partitions");
            long version = members.number("version");
            require(version >= 0 && partitions >= 0 && partitions <= Limits.MAX_PARTITIONS);
            require(partitions == 0 || Partitioning.isValid((int) partitions));
            return new RouteTable(
                    map.text("cluster").orElse(""),
                    version,
                    (int) partitions,
                    Partitioner.parse(map.text("partitioner").orElse("sha256")),
                    routes(map, partitions),
                    workers(map),
                    map.elements("databasePartitions").stream()
                            .map(each -> (int) each.asLong().orElse(-1))
                            .toList());
        });
    }

    private static Map<String, KnownWorker> workers(Json map) {
        Map<String, KnownWorker> workers = new LinkedHashMap<>();
        map.members("workers").forEach((id, worker) -> {
            Address address = required(worker.text("http").flatMap(Address::parse));
            String region = map.member("regions").flatMap(all -> all.text(id)).orElse("");
            workers.put(id, new KnownWorker(Optional.of(id), address, region));
        });
        return workers;
    }

    private static Map<Integer, List<String>> routes(Json map, long partitions) {
        Map<Integer, List<String>> routes = new HashMap<>();
        for (Json route : map.members("routes").values()) {
            long partition = route.number("partition").orElse(-1);
            require(partition >= 0 && partition < partitions);
            routes.put((int) partition, route(route));
        }
        return routes;
    }

    private static List<String> route(Json route) {
        List<Json> members = route.member("configuration").orElse(Json.NULL).elements("members");
        return Stream.concat(route.member("leader").stream(), members.stream())
                .flatMap(member -> member.text("worker").stream())
                .toList();
    }
}
