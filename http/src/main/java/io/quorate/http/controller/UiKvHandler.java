package io.quorate.http.controller;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.kv.CollectionReads;
import io.quorate.http.kv.CollectionWrites;
import io.quorate.http.kv.KvHandler;
import io.quorate.http.kv.Representations;
import io.quorate.http.kv.WriteParameters;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Query;
import io.quorate.http.message.RequestKeys;
import io.quorate.http.outgoing.NodeHttpClient;
import io.quorate.http.scan.KvPrefixHandler;
import io.quorate.http.search.SearchHandler;
import io.quorate.http.watch.WatchHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Handles the web UI's requests on keys and indexes, such as {@code /ui/api/kv}, by forwarding them
 * to the selected worker, or to any worker that is up. Requests go only to registered workers.
 */
final class UiKvHandler {
    private static final String LISTING = "/ui/api/kv";

    /** Counting or deleting the keys with a prefix, and a search, can take far longer than a request on one key. */
    static final List<String> SLOW_PATHS = List.of(LISTING, "/ui/api/search");

    static final long SLOW_TIMEOUT_MILLIS = 120_000;

    private static final String KV_PREFIX = "/ui/api/kv/";

    private static final List<String> FORWARDED_PARAMETERS =
            RequestKeys.parametersWith("consistency", "raw", "ttl", WriteParameters.EXPLAIN);
    private static final List<String> CONDITION_HEADERS = List.of("If-Match", "If-None-Match");
    private static final List<String> WATCH_HEADERS = List.of("Accept", "Last-Event-ID");

    private final ControllerService service;
    private final NodeHttpClient upstream;
    private final StreamProxy streams;
    private final HttpSettings settings;
    private int rotation;

    UiKvHandler(ControllerService service, NodeHttpClient upstream, StreamProxy streams, HttpSettings settings) {
        this.service = service;
        this.upstream = upstream;
        this.streams = streams;
        this.settings = settings;
    }

    /** Lists the keys of the whole cluster through a worker. */
    void list(Exchange exchange) {
        keys(exchange, KvPrefixHandler.LIST_PARAMETERS).prefixOrAll();
        List<WorkerView> up = candidates(service, Optional.empty());
        send(exchange, exchange.withQuery("/kv"), Bytes.EMPTY, up);
    }

    void deleteAll(Exchange exchange) {
        exchange.requireJson();
        keys(exchange, KvPrefixHandler.DELETE_PARAMETERS).prefix();
        send(exchange, exchange.withQuery("/kv"), Bytes.EMPTY, candidates(service, Optional.empty()));
    }

    void get(Exchange exchange) {
        forward(exchange, RequestKeys.parametersWith("worker", "consistency"), Bytes.EMPTY);
    }

    void elements(Exchange exchange) {
        String path = exchange.path().substring("/ui/api".length());
        keys(exchange, CollectionReads.PARAMETERS).inPath(path, CollectionWrites.PREFIX);
        send(exchange, exchange.withQuery(path), Bytes.EMPTY, candidates(service, Optional.empty()));
    }

    /** Edits an element, or stores a part: the console uploads a large file in parts, because a controller has little memory. */
    void putElements(Exchange exchange) {
        exchange.requireJson();
        String path = exchange.path().substring("/ui/api".length());
        keys(exchange, exchange.method().equals("PUT") ? CollectionWrites.PARAMETERS : CollectionWrites.EDIT_PARAMETERS)
                .inPath(path, CollectionWrites.PREFIX);
        exchange.readBody(
                settings.maxJsonBodyBytes(),
                body -> send(exchange, exchange.withQuery(path), body, candidates(service, Optional.empty())));
    }

    void indexes(Exchange exchange) {
        exchange.query(SearchHandler.PARAMETERS);
        send(exchange, exchange.withQuery("/indexes"), Bytes.EMPTY, candidates(service, Optional.empty()));
    }

    void search(Exchange exchange) {
        exchange.requireJson();
        exchange.query(SearchHandler.PARAMETERS);
        exchange.readBody(
                SearchHandler.MAX_BODY_BYTES,
                body -> send(exchange, exchange.withQuery("/search"), body, candidates(service, Optional.empty())));
    }

    void delete(Exchange exchange) {
        exchange.requireJson();
        forward(exchange, RequestKeys.parametersWith("worker"), Bytes.EMPTY);
    }

    void expire(Exchange exchange) {
        exchange.requireJson();
        forward(exchange, RequestKeys.parametersWith("worker", "ttl"), Bytes.EMPTY);
    }

    /** With {@code raw}, the body is the value. */
    void put(Exchange exchange) {
        List<String> parameters = RequestKeys.parametersWith("worker", "raw", "ttl", WriteParameters.EXPLAIN);
        if (!exchange.query(parameters).flag("raw")) {
            exchange.requireJson();
        }
        exchange.readBody(
                settings.maxJsonBodyBytes(),
                () -> Representations.tooLarge(settings.maxSmallValueBytes()),
                body -> forward(exchange, parameters, body));
    }

    /** Chooses workers round-robin, so that a client that reconnects after a failure does not get the same one again. */
    void watch(Exchange exchange) {
        keys(exchange, WatchHandler.PARAMETERS).prefixOrAll();
        List<WorkerView> workers = new ArrayList<>(candidates(service, Optional.empty()));
        Collections.rotate(workers, rotation--);
        Map<String, String> headers = exchange.headers(WATCH_HEADERS);
        String target = exchange.withQuery("/watch");
        WorkerProxy.forward(
                exchange,
                workers,
                (worker, callback) ->
                        streams.forward(exchange, request(exchange, worker, target, headers, Bytes.EMPTY), callback));
    }

    private void forward(Exchange exchange, List<String> parameters, Bytes body) {
        RequestKeys keys = keys(exchange, parameters);
        keys.inPath(exchange.path(), KV_PREFIX);
        Query query = keys.query();
        List<WorkerView> workers = candidates(service, query.text("worker"));
        String rawKey = exchange.path().substring(KV_PREFIX.length());
        send(exchange, KvHandler.PREFIX + rawKey + query.encode(FORWARDED_PARAMETERS), body, workers);
    }

    private void send(Exchange exchange, String target, Bytes body, List<WorkerView> workers) {
        Map<String, String> headers = new TreeMap<>(Map.of("Accept", MediaTypes.JSON, "Prefer", KvHandler.MINIMAL));
        if (exchange.path().equals(LISTING)) {
            headers.put("Prefer", KvPrefixHandler.APPROXIMATE);
        }
        if (List.of("PUT", "POST", "PATCH", "DELETE").contains(exchange.method())) {
            headers.putAll(exchange.headers(CONDITION_HEADERS));
            headers.putAll(exchange.headers(List.of("Content-Type")));
        }
        WorkerProxy.forward(
                exchange,
                workers,
                (worker, callback) -> upstream.send(request(exchange, worker, target, headers, body), callback));
    }

    private RequestKeys keys(Exchange exchange, List<String> parameters) {
        return new RequestKeys(exchange.query(parameters), service.redisConfig()::numbering);
    }

    /** Returns the named worker, or all workers that are up. During an upgrade, those of the new release come first. */
    static List<WorkerView> candidates(ControllerService service, Optional<String> named) {
        List<WorkerView> chosen = service.workers().stream()
                .filter(worker -> named.map(worker.worker()::equals).orElse(worker.status() == WorkerView.Status.UP))
                .sorted(Comparator.comparingInt(worker -> -worker.software().level()))
                .toList();
        if (chosen.isEmpty()) {
            throw named.map(name -> ProblemException.badRequest(
                            "Worker '" + ProblemException.abbreviate(name) + "' is not registered."))
                    .orElseGet(() -> ProblemException.of(
                            Problem.NOT_READY, "No worker is up, so the request was not executed. Start a worker."));
        }
        return chosen;
    }

    private NodeHttpClient.Request request(
            Exchange exchange, WorkerView worker, String target, Map<String, String> extraHeaders, Bytes body) {
        Map<String, String> headers = exchange.forwardingHeaders();
        headers.putAll(extraHeaders);
        String method = exchange.method().equals("HEAD") ? "GET" : exchange.method();
        // Longer than a worker's own timeout, so that the worker's timeout response still arrives.
        long timeoutMillis = SLOW_PATHS.contains(exchange.path())
                ? SLOW_TIMEOUT_MILLIS
                : settings.requestTimeoutMillis() + settings.requestTimeoutMillis() / 2;
        return new NodeHttpClient.Request(method, worker.address().http(), target, headers, body, timeoutMillis);
    }
}
