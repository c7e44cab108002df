package io.quorate.http.controller;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.ProcessId;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.core.port.WorkerService.KeyPage;
import io.quorate.core.port.WorkerService.KeyQuery;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.message.Cursors;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Query;
import io.quorate.http.message.ResponseJson;
import io.quorate.http.outgoing.NodeHttpClient;
import io.quorate.http.scan.KeyPages;
import io.quorate.platform.text.Urls;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Handles {@code GET /ui/api/keys}: the keys stored on one worker, or merged from all workers that are up. */
final class UiKeysHandler {
    static final List<String> PARAMETERS = List.of("worker", "prefix", "limit", "cursor");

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
        KeyQuery keys = KeyPages.query(query);
        if (!exchange.permissions().canRead(keys.prefix())) {
            exchange.auditForbidden();
            throw ProblemException.of(exchange.caller().denial());
        }
        // Any loop lists the keys of its whole process.
        Map<ProcessId, WorkerView> processes = new LinkedHashMap<>();
        UiKvHandler.candidates(service, query.text("worker"))
                .forEach(worker -> processes.putIfAbsent(LoopId.processOf(worker.worker()), worker));
        List<WorkerView> workers = List.copyOf(processes.values());
        new Merge(exchange, keys, workers.size()).start(workers);
    }

    /** Merges the pages of several workers into one. */
    private final class Merge {
        private final Exchange exchange;
        private final KeyQuery query;
        private final TreeSet<Bytes> keys = new TreeSet<>();
        private final List<String> unreachable = new ArrayList<>();
        private int outstanding;
        private boolean more;
        /** The last key up to which the merged list is known to be complete; empty if all of it is. */
        private Optional<Bytes> completeTo = Optional.empty();

        Merge(Exchange exchange, KeyQuery query, int outstanding) {
            this.exchange = exchange;
            this.query = query;
            this.outstanding = outstanding;
        }

        void start(List<WorkerView> workers) {
            String target = "/keys?limit=" + query.limit() + "&prefix=" + Urls.encode(query.prefix())
                    + query.after()
                            .map(after -> "&cursor=" + Cursors.encode(after))
                            .orElse("");
            Map<String, String> headers = exchange.forwardingHeaders();
            headers.put("Accept", MediaTypes.JSON);
            for (WorkerView worker : workers) {
                upstream.send(
                        NodeHttpClient.Request.get(
                                worker.address().http(), target, headers, settings.requestTimeoutMillis()),
                        exchange.guarded(response -> add(worker, response)));
            }
        }

        private void add(WorkerView worker, NodeHttpClient.Result response) {
            Optional<KeyPage> page =
                    response instanceof NodeHttpClient.Result.Response received && received.status() == 200
                            ? page(received.body())
                            : Optional.empty();
            page.ifPresentOrElse(this::add, () -> unreachable.add(worker.worker()));
            outstanding--;
            if (outstanding == 0) {
                finish();
            }
        }

        private void add(KeyPage page) {
            keys.addAll(page.keys());
            if (page.more()) {
                more = true;
                Bytes last = page.keys().getLast();
                completeTo =
                        completeTo.filter(known -> known.compareTo(last) < 0).or(() -> Optional.of(last));
            }
        }

        private void finish() {
            if (keys.isEmpty() && !unreachable.isEmpty()) {
                exchange.reject(ProblemException.of(
                        Problem.NOT_READY,
                        "Could not list the keys of " + String.join(", ", unreachable) + ". Try again."));
                return;
            }
            if (exchange.query(PARAMETERS).text("worker").isEmpty()) {
                // Workers that are not up were not queried, so their keys may be missing too.
                service.workers().stream()
                        .filter(worker ->
                                worker.status() != WorkerView.Status.UP && !unreachable.contains(worker.worker()))
                        .forEach(worker -> unreachable.add(worker.worker()));
            }
            List<Bytes> merged = keys.stream()
                    .filter(key -> completeTo.isEmpty() || key.compareTo(completeTo.get()) <= 0)
                    .limit(query.limit())
                    .toList();
            KeyPages.respond(
                    exchange,
                    new KeyPage(merged, more || merged.size() < keys.size()),
                    json -> ResponseJson.strings(json, "withoutAnswerOf", unreachable));
        }
    }

    private static Optional<KeyPage> page(Bytes body) {
        try {
            JsonNode document = JsonMapper.shared().readTree(body.toArray());
            List<Bytes> keys = new ArrayList<>();
            for (JsonNode key : document.path("keys")) {
                keys.add(
                        key.isString()
                                ? Bytes.utf8(key.stringValue())
                                : Bytes.wrap(Base64.getDecoder()
                                        .decode(key.path("keyBase64").asString())));
            }
            return Optional.of(new KeyPage(keys, document.has("cursor") && !keys.isEmpty()));
        } catch (JacksonException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
