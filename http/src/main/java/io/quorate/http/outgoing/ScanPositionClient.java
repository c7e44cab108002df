package io.quorate.http.outgoing;

import io.quorate.api.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Fetches the position behind a Redis SCAN cursor from the worker that issued it. Confined to one event loop. */
public final class ScanPositionClient {
    private static final long MAX_RESPONSE_BYTES = 16 << 10;

    private final Vertx vertx;
    private final Dialer dialer;
    private final long timeoutMillis;
    private @Nullable NodeHttpClient http;

    public ScanPositionClient(Vertx vertx, Dialer dialer, long timeoutMillis) {
        this.vertx = vertx;
        this.dialer = dialer;
        this.timeoutMillis = timeoutMillis;
    }

    /** Queries the worker at the HTTP address and calls back once with the encoded position, if it returns one. */
    public void fetch(String address, long cursor, Consumer<Optional<Bytes>> callback) {
        NodeHttpClient client = http;
        if (client == null) {
            client = new NodeHttpClient(vertx, dialer, timeoutMillis, MAX_RESPONSE_BYTES);
            http = client;
        }
        client.send(
                new NodeHttpClient.Request(
                        "GET", address, "/scan-position?cursor=" + cursor, Map.of(), Bytes.EMPTY, timeoutMillis),
                response -> callback.accept(read(response)));
    }

    private static Optional<Bytes> read(NodeHttpClient.Result response) {
        return response instanceof NodeHttpClient.Result.Response received && received.status() == 200
                ? read(received.body())
                : Optional.empty();
    }

    private static Optional<Bytes> read(Bytes body) {
        try {
            String text = JsonMapper.shared()
                    .readTree(body.toArray())
                    .path("position")
                    .asString("");
            Bytes position = Bytes.wrap(Base64.getUrlDecoder().decode(text));
            return Optional.of(position).filter(_ -> position.length() >= Integer.BYTES);
        } catch (JacksonException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    public Future<Void> close() {
        NodeHttpClient client = http;
        return client == null ? Future.succeededFuture() : client.close();
    }
}
