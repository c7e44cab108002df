package io.quorate.http.outgoing;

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

/** Queries the identity and software version of other controllers. Confined to one event loop. */
public final class ControllerHealth {
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private final NodeHttpClient http;
    private final long timeoutMillis;

    public ControllerHealth(Vertx vertx, Dialer dialer, long timeoutMillis) {
        this.http = new NodeHttpClient(vertx, dialer, timeoutMillis, MAX_RESPONSE_BYTES);
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Queries all controllers; one that does not respond is reported as {@link Software#UNKNOWN}.
     *
     * @param others their HTTP addresses by id
     */
    public void query(Map<String, String> others, Consumer<SortedMap<String, Software>> callback) {
        Map<String, NodeHttpClient.Request> requests = new TreeMap<>();
        others.forEach((id, address) -> requests.put(id, request(address, timeoutMillis)));
        http.sendAll(requests, ControllerHealth::read, identities -> {
            SortedMap<String, Software> versions = new TreeMap<>();
            others.keySet()
                    .forEach(id -> versions.put(
                            id,
                            Optional.ofNullable(identities.get(id))
                                    .filter(one -> one.id().equals(id))
                                    .map(Identity::software)
                                    .orElse(Software.UNKNOWN)));
            callback.accept(versions);
        });
    }

    /** Queries an HTTP address; the result is empty unless a controller responds. */
    public void query(String address, Consumer<Optional<Identity>> callback) {
        http.send(request(address, timeoutMillis), response -> callback.accept(read(response)));
    }

    /** Returns the request for a controller's own health, which a standby does not forward. */
    public static NodeHttpClient.Request request(String address, long timeoutMillis) {
        return NodeHttpClient.Request.get(address, "/health", Map.of(NodeHttpClient.FORWARDED, "1"), timeoutMillis);
    }

    /**
     * A controller's self-description; strings that it does not report are empty.
     *
     * @param address its HTTP address
     * @param peer its host and port for the other controllers
     * @param member whether it belongs to a controller group
     */
    public record Identity(String id, Software software, String address, String peer, boolean member, String cluster) {}

    /** Parses a response to {@code GET /health}; empty unless it is from a controller. */
    public static Optional<Identity> read(NodeHttpClient.Result response) {
        try {
            return response.parse(JsonNode.class)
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

    /** A controller of release 0.1.0 reports no version, and must not count as unreachable. */
    private static Software software(JsonNode health) {
        return new Software(
                health.path("version").asString("0.1.0"),
                health.path("level").asInt(FeatureLevel.FIRST),
                health.path("certified").asBoolean(false),
                health.path("machine").asString(""));
    }

    public Future<Void> close() {
        return http.close();
    }
}
