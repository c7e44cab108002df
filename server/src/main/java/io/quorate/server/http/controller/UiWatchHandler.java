package io.quorate.server.http.controller;

import io.quorate.api.Bytes;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.HttpSettings;
import io.quorate.server.http.exchange.RequestKeys;
import io.quorate.server.http.outgoing.NodeHttpClient;
import io.quorate.server.http.watch.WatchHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Handles {@code GET /ui/api/watch} by proxying a worker's {@code /watch}. Workers are chosen round-robin, so that a
 * client that reconnects after a failure does not get the same worker again.
 */
final class UiWatchHandler {
    private static final List<String> HEADERS = List.of("Accept", "Last-Event-ID");

    private final ControllerService service;
    private final ActiveControllerProxy active;
    private final StreamProxy streams;
    private final HttpSettings settings;
    private int rotation;

    UiWatchHandler(
            ControllerService service, ActiveControllerProxy active, StreamProxy streams, HttpSettings settings) {
        this.service = service;
        this.active = active;
        this.streams = streams;
        this.settings = settings;
    }

    void handle(Exchange exchange) {
        streams.admit();
        active.activeStream(exchange, streams, this::forwardToWorker);
    }

    private void forwardToWorker(Exchange exchange) {
        RequestKeys.prefix(exchange.query(WatchHandler.PARAMETERS));
        List<WorkerView> workers = new ArrayList<>(UiKvHandler.candidates(service, Optional.empty()));
        Collections.rotate(workers, rotation--);
        WorkerProxy.forward(
                exchange,
                workers,
                (worker, callback) -> streams.forward(exchange, request(exchange, worker), callback));
    }

    private NodeHttpClient.Request request(Exchange exchange, WorkerView worker) {
        Map<String, String> headers = exchange.forwardingHeaders();
        headers.putAll(exchange.headers(HEADERS));
        return new NodeHttpClient.Request(
                "GET",
                worker.address().http(),
                exchange.withQuery("/watch"),
                headers,
                Bytes.EMPTY,
                UiKvHandler.timeoutMillis(settings));
    }
}
