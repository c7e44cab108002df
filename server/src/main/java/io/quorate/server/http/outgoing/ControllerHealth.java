package io.quorate.server.http.outgoing;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Level;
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
    private static final int MAX_ANSWER_BYTES = 1 << 20;
    private static final JsonMapper MAPPER = new JsonMapper();

    private final Upstream upstream;
    private final long timeoutMillis;

    public ControllerHealth(Vertx vertx, Dialling dialling, long timeoutMillis) {
        this.upstream = new Upstream(vertx, dialling, timeoutMillis, MAX_ANSWER_BYTES);
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Asks all of them; one that does not answer runs {@link Software#UNKNOWN}.
     *
     * @param others their HTTP addresses by id
     */
    public void ask(Map<String, String> others, Consumer<SortedMap<String, Software>> whenDone) {
        SortedMap<String, Software> heard = new TreeMap<>();
        if (others.isEmpty()) {
            whenDone.accept(heard);
        }
        others.forEach((id, address) -> ask(address, said -> {
            heard.put(
                    id,
                    said.filter(one -> one.id().equals(id)).map(Said::software).orElse(Software.UNKNOWN));
            if (heard.size() == others.size()) {
                whenDone.accept(heard);
            }
        }));
    }

    /** Asks whoever is at an HTTP address; the answer is empty unless that is a controller. */
    public void ask(String address, Consumer<Optional<Said>> whenDone) {
        upstream.ask(
                new Upstream.Request(
                        "GET", address, "/health", Map.of(Upstream.FORWARDED, "1"), Bytes.EMPTY, timeoutMillis),
                answer -> whenDone.accept(read(answer)));
    }

    /**
     * What a controller says of itself; texts that it does not tell are empty.
     *
     * @param address for HTTP
     * @param peer host and port for the other controllers
     * @param member whether it is in any group
     */
    public record Said(String id, Software software, String address, String peer, boolean member, String cluster) {}

    /** Reads the answer to {@code GET /health}; empty unless a controller gave it. */
    public static Optional<Said> read(Upstream.Answer answer) {
        if (!(answer instanceof Upstream.Answer.Answered answered)) {
            return Optional.empty();
        }
        try {
            return Optional.of(MAPPER.readTree(answered.body().toArray()))
                    .filter(health -> health.has("workers_count"))
                    .map(health -> new Said(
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
                        health.path("level").asInt(Level.FIRST),
                        health.path("certified").asBoolean(false))
                : Software.FIRST_RELEASE;
    }

    public Future<Void> close() {
        return upstream.close();
    }
}
