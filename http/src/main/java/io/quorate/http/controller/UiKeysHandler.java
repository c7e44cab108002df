package io.quorate.http.controller;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.core.port.WorkerService.KeyPage;
import io.quorate.core.port.WorkerService.KeyQuery;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Query;
import io.quorate.http.message.RequestKeys;
import io.quorate.http.message.ResponseJson;
import io.quorate.http.outgoing.NodeHttpClient;
import io.quorate.http.scan.KeyPages;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Handles {@code GET /ui/api/keys}: the keys stored on one worker, or merged from all workers that are up. */
final class UiKeysHandler {
    static final List<String> PARAMETERS = List.of("worker", RequestKeys.DB, "prefix", "limit", "cursor");

    private final ControllerService service;
    private final NodeHttpClient upstream;
    private final HttpSettings settings;

    UiKeysHandler(ControllerService service, NodeHttpClient upstream, HttpSettings settings) {
        this.service = service;
        this.upstream = upstream;
        this.settings = settings;
    }

    void handle(Exchange exchange) {
        Query query = exchange.query(PARAMETERS);
        KeyPrefix prefix = new RequestKeys(query, service.redisConfig()::numbering).prefix();
        KeyQuery keys = KeyPages.query(query, prefix);
        if (!exchange.permissions().canRead(prefix)) {
            exchange.auditForbidden();
            throw ProblemException.of(exchange.caller().denial());
        }
        // Any loop lists the keys of its whole process.
        Map<ProcessId, WorkerView> processes = new LinkedHashMap<>();
        UiKvHandler.candidates(service, query.text("worker"))
                .forEach(worker -> processes.putIfAbsent(LoopId.processOf(worker.worker()), worker));
        String target = "/keys" + query.encode(KeyPages.PARAMETERS);
        Map<String, String> headers = exchange.forwardingHeaders();
        headers.put("Accept", MediaTypes.JSON);
        List<KeyPage> pages = new ArrayList<>();
        List<String> unreachable = new ArrayList<>();
        for (WorkerView worker : processes.values()) {
            upstream.send(
                    NodeHttpClient.Request.get(
                            worker.address().http(), target, headers, settings.requestTimeoutMillis()),
                    exchange.guarded(response -> {
                        response.read(JsonNode.class)
                                .flatMap(document -> page(document, prefix.database()))
                                .ifPresentOrElse(pages::add, () -> unreachable.add(worker.worker()));
                        if (pages.size() + unreachable.size() == processes.size()) {
                            respond(
                                    exchange,
                                    query,
                                    KeyPages.within(KeyPages.merged(pages, keys.limit()), prefix),
                                    unreachable);
                        }
                    }));
        }
    }

    private void respond(Exchange exchange, Query query, KeyPage page, List<String> unreachable) {
        if (page.keys().isEmpty() && !unreachable.isEmpty()) {
            throw ProblemException.of(
                    Problem.NOT_READY, "Could not list the keys of " + String.join(", ", unreachable) + ". Try again.");
        }
        if (query.text("worker").isEmpty()) {
            // Workers that are not up were not queried, so their keys may be missing too.
            service.workers().stream()
                    .filter(worker -> worker.status() != WorkerView.Status.UP && !unreachable.contains(worker.worker()))
                    .forEach(worker -> unreachable.add(worker.worker()));
        }
        KeyPages.respond(exchange, page, json -> ResponseJson.strings(json, "withoutAnswerOf", unreachable));
    }

    private static Optional<KeyPage> page(JsonNode document, Database database) {
        try {
            List<Bytes> keys = new ArrayList<>();
            for (JsonNode key : document.path("keys")) {
                keys.add(database.stored(
                        key.isString()
                                ? Bytes.utf8(key.stringValue())
                                : Bytes.wrap(Base64.getDecoder()
                                        .decode(key.path("keyBase64").asString()))));
            }
            return Optional.of(new KeyPage(keys, document.has("cursor") && !keys.isEmpty()));
        } catch (JacksonException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
