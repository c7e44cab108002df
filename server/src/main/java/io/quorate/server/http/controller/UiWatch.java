package io.quorate.server.http.controller;

import io.quorate.api.Bytes;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.HttpSettings;
import io.quorate.server.http.exchange.RequestKeys;
import io.quorate.server.http.exchange.Routes;
import io.quorate.server.http.outgoing.Upstream;
import io.quorate.server.http.watch.WatchHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code GET /ui/api/watch}: the changes of keys for the page, as a worker's {@code /watch} shows them.
 *
 * <p>Each request begins with another worker that is up, so that a page that goes on after a loss does not meet the same
 * one again.
 */
final class UiWatch {
    private static final List<String> HEADERS = List.of("Accept", "Last-Event-ID");

    private final ControllerService service;
    private final ActiveForward active;
    private final StreamRelay relay;
    private final HttpSettings settings;
    private int turn;

    UiWatch(ControllerService service, ActiveForward active, StreamRelay relay, HttpSettings settings) {
        this.service = service;
        this.active = active;
        this.relay = relay;
        this.settings = settings;
    }

    void handle(Exchange exchange) {
        exchange.at("/ui/api/watch");
        if (!exchange.method().equals("GET")) {
            Routes.methodNotAllowed(exchange, "GET");
            return;
        }
        relay.admit();
        active.activeStream(exchange, relay, this::throughAWorker);
    }

    private void throughAWorker(Exchange exchange) {
        RequestKeys.prefix(exchange.query(WatchHandler.PARAMETERS));
        List<WorkerView> workers = new ArrayList<>(UiApi.candidates(service, Optional.empty()));
        Collections.rotate(workers, turn--);
        new WorkersInTurn(
                        exchange,
                        workers,
                        worker -> request(exchange, worker),
                        (request, whenDone) -> relay.pass(exchange, request, whenDone))
                .ask();
    }

    private Upstream.Request request(Exchange exchange, WorkerView worker) {
        Map<String, String> headers = exchange.onBehalf();
        headers.putAll(exchange.headers(HEADERS));
        return new Upstream.Request(
                "GET",
                worker.address().http(),
                exchange.withQuery("/watch"),
                headers,
                Bytes.EMPTY,
                UiApi.timeoutMillis(settings));
    }
}
