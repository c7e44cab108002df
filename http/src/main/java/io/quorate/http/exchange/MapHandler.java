package io.quorate.http.exchange;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.api.Problem;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.PartitionRoute;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.RequestKeys;
import io.quorate.http.message.ResponseJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import tools.jackson.core.JsonGenerator;

/** {@code GET /map}: the leader and replicas of a key, or the whole partition map. */
public final class MapHandler {
    private static final List<String> PARAMETERS = RequestKeys.parametersWith("key");

    /** @param databasePartitions by the database's number; -1 for the sharded one */
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    record WholeMap(
            @JsonUnwrapped ClusterMap map,
            Optional<Integer> shardedDatabase,
            Optional<List<Integer>> databasePartitions) {}

    private final Supplier<ClusterMap> maps;
    private final Supplier<Optional<Numbering>> numberings;

    /** @param numberings empty while the node does not know it */
    public MapHandler(Supplier<ClusterMap> maps, Supplier<Optional<Numbering>> numberings) {
        this.maps = maps;
        this.numberings = numberings;
    }

    public void handle(Exchange exchange) {
        ClusterMap map = withAddresses(maps.get(), exchange);
        Optional<Numbering> numbering = numberings.get();

        var keys = new RequestKeys(
                exchange.query(PARAMETERS), () -> numbering.orElseThrow(ProblemException::withoutNumbering));
        Optional<Bytes> key = keys.query().bytes("key").map(keys::inUrl);
        if (key.isPresent()) {
            PartitionRoute route = route(map, key.get());
            exchange.json(200, json -> {
                write(json, map, key.get(), route);
                numbering.ifPresent(known -> json.writeNumberProperty("shardedDatabase", known.sharded()));
            });
        } else if (keys.isDefault()) {
            exchange.respond(new WholeMap(
                    map,
                    numbering.map(Numbering::sharded),
                    numbering.filter(_ -> map.partitions() > 0).map(known -> partitions(known, map.partitioning()))));
        } else {
            throw ProblemException.badRequest(
                    "Parameter db requires key. The whole map has the partition of every database.");
        }
    }

    private static List<Integer> partitions(Numbering numbering, Partitioning partitioning) {
        return IntStream.range(0, Database.COUNT)
                .mapToObj(numbering::database)
                .map(database -> database.isSharded() ? -1 : database.partition(partitioning))
                .toList();
    }

    private static ClusterMap withAddresses(ClusterMap map, Exchange exchange) {
        Map<String, WorkerAddress> workers = new HashMap<>(map.workers());
        workers.replaceAll((_, at) -> new WorkerAddress(exchange.forClient(at.http()), at.peer(), at.redis()));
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

    private static void write(JsonGenerator json, ClusterMap map, Bytes key, PartitionRoute route) {
        Optional<String> leader = route.leader().map(Member::worker);
        List<String> others = route.configuration().members().stream()
                .map(Member::worker)
                .filter(worker -> !leader.equals(Optional.of(worker)))
                .toList();
        ResponseJson.key(json, key);
        json.writeNumberProperty("partition", route.partition());
        ResponseJson.orNull(json, "primary", leader.flatMap(worker -> address(map, worker)));
        ResponseJson.strings(
                json,
                "replicas",
                others.stream().flatMap(worker -> address(map, worker).stream()).toList());

        json.writeNumberProperty("term", route.term());
        ResponseJson.orNull(json, "primaryId", leader);
        ResponseJson.strings(json, "replicaIds", others);
        ResponseJson.strings(
                json,
                "learnerIds",
                route.learners().stream().map(Member::worker).toList());
        json.writeNumberProperty("mapVersion", map.version());
        if (map.partitioner() == Partitioner.CRC16 && Database.of(key).isSharded()) {
            json.writeNumberProperty("slot", Partitioning.slot(key));
        }
    }

    private static Optional<String> address(ClusterMap map, String worker) {
        return Optional.ofNullable(map.workers().get(worker)).map(WorkerAddress::http);
    }
}
