package io.quorate.server.http.outgoing;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Software;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Asks the other controllers who they are and which release they run; used on one event loop. */
public final class ControllerHealth {
    private static final int MAX_RESPONSE_BYTES = 1 << 20;
    private static final JsonMapper MAPPER = new JsonMapper();

    private final NodeHttpClient upstream;
    private final long timeoutMillis;

    public ControllerHealth(Vertx vertx, Dialer dialer, long timeoutMillis) {
        this.upstream = new NodeHttpClient(vertx, dialer, timeoutMillis, MAX_RESPONSE_BYTES);
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Asks all of them; one that does not answer runs {@link Software#UNKNOWN}.
     *
     * @param others their HTTP addresses by id
     */
    public void query(Map<String, String> others, Consumer<SortedMap<String, Software>> callback) {
        SortedMap<String, Software> versions = new TreeMap<>();
        if (others.isEmpty()) {
            callback.accept(versions);
        }
        others.forEach((id, address) -> query(address, identity -> {
            versions.put(
                    id,
                    identity.filter(one -> one.id().equals(id))
                            .map(Identity::software)
                            .orElse(Software.UNKNOWN));
            if (versions.size() == others.size()) {
                callback.accept(versions);
            }
        }));
    }

    /** Asks whoever is at an HTTP address; the answer is empty unless that is a controller. */
    public void query(String address, Consumer<Optional<Identity>> callback) {
        upstream.send(
                new NodeHttpClient.Request(
                        "GET", address, "/health", Map.of(NodeHttpClient.FORWARDED, "1"), Bytes.EMPTY, timeoutMillis),
                answer -> callback.accept(read(answer)));
    }

    /**
     * What a controller says of itself; texts that it does not tell are empty.
     *
     * @param address for HTTP
     * @param peer host and port for the other controllers
     * @param member whether it is in any group
     */
    public record Identity(String id, Software software, String address, String peer, boolean member, String cluster) {}

    /** Reads the answer to {@code GET /health}; empty unless a controller gave it. */
    public static Optional<Identity> read(NodeHttpClient.Result answer) {
        if (!(answer instanceof NodeHttpClient.Result.Response answered)) {
            return Optional.empty();
        }
        try {
            return Optional.of(MAPPER.readTree(answered.body().toArray()))
                    .filter(health -> health.has("workers_count"))
                    .map(health -> new Identity(
                            health.path("id").asString(""),
                            software(health),
                            health.path("address").asString(""),
                            health.path("peer").asString(""),
                            health.path("member").asBoolean(true),
                            health.path("cluster").asString("")));
        } catch (JacksonException malformed) {
            return Optional.empty();
        }
    }

    /** The first release tells neither its version nor its level. */
    private static Software software(JsonNode health) {
        return health.has("level")
                ? new Software(
                        health.path("version").asString(""),
                        health.path("level").asInt(FeatureLevel.FIRST),
                        health.path("certified").asBoolean(false))
                : Software.FIRST_RELEASE;
    }

    public Future<Void> close() {
        return upstream.close();
    }
}
