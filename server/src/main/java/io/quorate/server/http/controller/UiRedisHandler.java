package io.quorate.server.http.controller;

import io.quorate.api.Bytes;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.HttpSettings;
import io.quorate.server.http.outgoing.NodeHttpClient;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.core.JsonGenerator;

/** Handles {@code GET /ui/api/redis}: each worker's Redis statistics, taken from its {@code /metrics}. */
final class UiRedisHandler {
    private static final Pattern SAMPLE =
            Pattern.compile("^quorate_redis_(\\w+) (\\d+\\.\\d+(?:E\\d+)?)$", Pattern.MULTILINE);

    /** The members of the response, by the end of their metric's name. */
    private static final Map<String, String> MEMBERS = Map.of(
            "port", "port",
            "connections", "connections",
            "blocked_clients", "blockedClients",
            "subscriptions", "subscriptions",
            "scripts_cached", "cachedScripts");

    private final ControllerService service;
    private final NodeHttpClient upstream;
    private final HttpSettings settings;

    UiRedisHandler(ControllerService service, NodeHttpClient upstream, HttpSettings settings) {
        this.service = service;
        this.upstream = upstream;
        this.settings = settings;
    }

    void handle(Exchange exchange) {
        exchange.query(List.of());
        List<WorkerView> workers = service.workers().stream()
                .filter(worker -> worker.status() != WorkerView.Status.DOWN)
                .toList();
        Map<String, String> scrapes = new TreeMap<>();
        if (workers.isEmpty()) {
            respond(exchange, scrapes);
        }
        for (WorkerView worker : workers) {
            var request = new NodeHttpClient.Request(
                    "GET",
                    worker.address().http(),
                    "/metrics",
                    exchange.forwardingHeaders(),
                    Bytes.EMPTY,
                    settings.requestTimeoutMillis());
            upstream.send(request, exchange.guarded(result -> {
                scrapes.put(worker.worker(), text(result));
                if (scrapes.size() == workers.size()) {
                    respond(exchange, scrapes);
                }
            }));
        }
    }

    private static String text(NodeHttpClient.Result result) {
        return result instanceof NodeHttpClient.Result.Response response && response.status() == 200
                ? response.body().asUtf8().orElse("")
                : "";
    }

    private static void respond(Exchange exchange, Map<String, String> scrapes) {
        exchange.json(200, json -> {
            json.writeObjectPropertyStart("workers");
            scrapes.forEach((worker, scrape) -> {
                json.writeObjectPropertyStart(worker);
                write(json, scrape);
                json.writeEndObject();
            });
            json.writeEndObject();
        });
    }

    private static void write(JsonGenerator json, String scrape) {
        SAMPLE.matcher(scrape)
                .results()
                .filter(sample -> MEMBERS.containsKey(sample.group(1)))
                .forEach(sample -> json.writeNumberProperty(
                        MEMBERS.get(sample.group(1)), (long) Double.parseDouble(sample.group(2))));
    }
}
