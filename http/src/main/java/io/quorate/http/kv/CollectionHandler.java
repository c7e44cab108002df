package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.core.port.WorkerService;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.exchange.Routes;
import io.quorate.http.message.RequestKeys;

/** {@code /collections/{key}}: reads a page of a Redis collection, edits an element, or replaces a key with a collection. */
public final class CollectionHandler {
    public static final String PREFIX = "/collections/";

    private final CollectionExecutor executor;
    private final CollectionWrites writes;

    public CollectionHandler(WorkerService service, HttpSettings settings) {
        this.executor = new CollectionExecutor(service, settings);
        this.writes = new CollectionWrites(executor, settings);
    }

    public void handle(Exchange exchange) {
        exchange.route("/collections");
        switch (exchange.method()) {
            case "GET", "HEAD" -> CollectionReads.handle(exchange, key(exchange), executor);
            case "PUT" -> writes.handle(exchange, key(exchange));
            case "POST" -> writes.edit(exchange, key(exchange));
            default -> Routes.methodNotAllowed(exchange, "GET, HEAD, PUT, POST");
        }
    }

    private static Bytes key(Exchange exchange) {
        return RequestKeys.of(exchange.path(), PREFIX);
    }
}
