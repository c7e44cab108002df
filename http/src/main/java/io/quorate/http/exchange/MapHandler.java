package io.quorate.http.exchange;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.RequestKeys;
import io.quorate.http.message.ResponseJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.json.JsonMapper;

/** {@code GET /map}: the leader and replicas of a key, or the whole partition map. */
public final class MapHandler {
    private static final List<String> PARAMETERS = List.of("key");

    private final Supplier<ClusterMap> maps;

    public MapHandler(Supplier<ClusterMap> maps) {
        this.maps = maps;
    }

    public void handle(Exchange exchange) {
        ClusterMap map = maps.get();
        UnaryOperator<String> clientAddress = exchange::forClient;
        Optional<Bytes> key = exchange.query(PARAMETERS).bytes("key").map(RequestKeys::checked);
        if (key.isEmpty()) {
            exchange.json(200, Bytes.wrap(JsonMapper.shared().writeValueAsBytes(withAddresses(map, clientAddress))));
        } else {
            PartitionRoute route = route(map, key.get());
            exchange.json(200, json -> write(json, map, key.get(), route, clientAddress));
        }
    }

    private static ClusterMap withAddresses(ClusterMap map, UnaryOperator<String> clientAddress) {
        Map<String, WorkerAddress> workers = new HashMap<>(map.workers());
        workers.replaceAll((_, at) -> new WorkerAddress(clientAddress.apply(at.http()), at.peer(), at.redis()));
        return map.withWorkers(workers);
    }

    private static PartitionRoute route(ClusterMap map, Bytes key) {
        if (map.partitions() == 0) {
            throw ProblemException.of(
                    Problem.NOT_READY,
                    "The cluster has no partitions yet. They are created when its workers register.");
        }
        int partition = map.partitioning().of(key);
        return map.route(partition)
                .orElseThrow(() -> ProblemException.of(
                        Problem.NOT_READY,
                        "Partition " + partition + " has no replicas yet: too few workers have registered."));
    }

    private static void write(
            JsonGenerator json, ClusterMap map, Bytes key, PartitionRoute route, UnaryOperator<String> clientAddress) {
        Optional<String> leader = route.leader().map(Member::worker);
        List<String> others = route.configuration().members().stream()
                .map(Member::worker)
                .filter(worker -> !leader.equals(Optional.of(worker)))
                .toList();
        ResponseJson.bytes(json, "key", key);
        json.writeNumberProperty("partition", route.partition());
        ResponseJson.orNull(
                json, "primary", leader.flatMap(worker -> address(map, worker)).map(clientAddress));
        ResponseJson.strings(
                json,
                "replicas",
                others.stream()
                        .flatMap(worker -> address(map, worker).stream())
                        .map(clientAddress)
                        .toList());
        json.writeNumberProperty("term", route.term());
        ResponseJson.orNull(json, "primaryId", leader);
        ResponseJson.strings(json, "replicaIds", others);
        ResponseJson.strings(
                json,
                "learnerIds",
                route.learners().stream().map(Member::worker).toList());
        json.writeNumberProperty("mapVersion", map.version());
        if (map.partitioner() == Partitioner.CRC16) {
            json.writeNumberProperty("slot", Partitioning.slot(key));
        }
    }

    private static Optional<String> address(ClusterMap map, String worker) {
        return Optional.ofNullable(map.workers().get(worker)).map(WorkerAddress::http);
    }
}
