package io.quorate.benchmarks.load;

import io.quorate.acceptance.harness.ControllerView;
import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.api.Partitioning;
import io.quorate.benchmarks.wire.Content;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Assigns keys to their leaders, using a controller's {@code /map}. */
public final class LeaderMap {

    private LeaderMap() {}

    /**
     * Routes each key to the leader of its partition.
     *
     * @param controller the controller's HTTP address
     * @param portOffset the offset from a worker's HTTP port to the port to connect to
     * @throws LostServerException if the partition map cannot be fetched
     */
    public static Routing routing(String controller, int portOffset, int keys) {
        return fetch(controller, map -> of(map, portOffset, keys));
    }

    /** Returns the ID of the worker that leads a key's partition. */
    public static String leader(String controller, Bytes key) {
        return fetch(controller, map -> leader(map, partitioning(map).of(key)));
    }

    private static <T> T fetch(String controller, Function<JsonNode, T> reading) {
        try (ControllerView view = new ControllerView(controller)) {
            return reading.apply(view.get("/map").orElseThrow(() -> new IllegalArgumentException("no response")));
        } catch (IllegalArgumentException e) {
            throw new LostServerException("Cannot fetch %s/map: %s.".formatted(controller, e.getMessage()), e);
        }
    }

    /** Throws {@link IllegalArgumentException} for a map in which a partition has no leader. */
    static Routing of(JsonNode map, int portOffset, int keys) {
        Partitioning partitioning = partitioning(map);
        Map<String, List<Integer>> byWorker = new TreeMap<>();
        ByteBuffer text = ByteBuffer.allocate(Content.KEY_BYTES);
        for (int key = 0; key < keys; key++) {
            Content.key(text.clear(), key);
            int partition = partitioning.of(Bytes.copyOf(text.array()));
            byWorker.computeIfAbsent(leader(map, partition), worker -> new ArrayList<>())
                    .add(key);
        }
        return new Routing(byWorker.entrySet().stream()
                .map(led -> new Routing.Group(address(map, led.getKey(), portOffset), led.getValue()))
                .toList());
    }

    private static Partitioning partitioning(JsonNode map) {
        return new Partitioning(
                map.path("partitions").asInt(0),
                Partitioner.parse(map.path("partitioner").asString("sha256")).orElseThrow());
    }

    private static String leader(JsonNode map, int partition) {
        return map.at("/routes/" + partition + "/leader/worker").asString("");
    }

    private static InetSocketAddress address(JsonNode map, String worker, int portOffset) {
        String http = map.path("workers").path(worker).path("http").asString("");
        if (http.isEmpty()) {
            throw new IllegalArgumentException("a partition has no leader yet");
        }
        URI address = URI.create(http);
        return new InetSocketAddress(address.getHost(), address.getPort() + portOffset);
    }
}
