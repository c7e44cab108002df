package io.quorate.http.controller;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.kv.KvHandler;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.Query;
import io.quorate.http.outgoing.NodeHttpClient;
import io.quorate.http.scan.KvPrefixHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Serves {@code /ui/api/PATH} with the {@code /PATH} of the worker that the parameter {@code worker} names, or of the first
 * reachable one that is up. The worker validates and authorizes the request. Once sent, it is never retried on another.
 */
final class WorkerProxy {
    private static final String PREFIX = "/ui/api";
    private static final String WORKER = "worker";

    /** The response header that identifies the chosen worker. */
    private static final String ASKED = "Quorate-Asked";

    private final ControllerService service;
    private final Relay relay;
    private int rotation;

    WorkerProxy(ControllerService service, Relay relay) {
        this.service = service;
        this.relay = relay;
    }

    void handle(Exchange exchange) {
        Query query = exchange.anyQuery();
        String path = exchange.path().substring(PREFIX.length());
        if (path.equals("/keys") && query.text(WORKER).isEmpty()) {
            throw ProblemException.badRequest(
                    "Parameter worker is required. /ui/api/kv lists the keys of the cluster.");
        }
        // A form of another site cannot send this header. With raw, the body is the value.
        if (!Relay.isRead(exchange) && !(exchange.method().equals("PUT") && query.flag("raw"))) {
            exchange.requireJson();
        }
        List<WorkerView> workers = candidates(query.text(WORKER));
        if (Relay.isWatch(exchange)) {
            // A client that reconnects after a failure gets another worker.
            Collections.rotate(workers, rotation--);
        }
        String target = path + query.encodeWithout(WORKER);
        relay.readBody(exchange, body -> forward(exchange, workers, target, body));
    }

    /** During an upgrade, the workers of the new release come first. */
    private List<WorkerView> candidates(Optional<String> named) {
        List<WorkerView> chosen = new ArrayList<>(service.workers());
        chosen.removeIf(worker -> !named.map(worker.worker()::equals).orElse(worker.status() == WorkerView.Status.UP));
        chosen.sort(Comparator.comparingInt(worker -> -worker.software().level()));
        if (chosen.isEmpty()) {
            throw named.map(name -> ProblemException.badRequest(
                            "Worker '" + ProblemException.abbreviate(name) + "' is not registered."))
                    .orElseGet(() -> ProblemException.of(
                            Problem.NOT_READY, "No worker is up, so the request was not executed. Start a worker."));
        }
        return chosen;
    }

    private void forward(Exchange exchange, List<WorkerView> workers, String target, Bytes body) {
        WorkerView worker = workers.getFirst();
        String address = worker.address().http();
        String preference = exchange.path().equals(PREFIX + "/kv") ? KvPrefixHandler.APPROXIMATE : KvHandler.MINIMAL;
        Map<String, String> headers =
                Relay.isWatch(exchange) ? Map.of() : Map.of("Accept", MediaTypes.JSON, "Prefer", preference);
        relay.forward(exchange.with(ASKED, worker.worker()), address, target, headers, body, failure -> {
            if (failure instanceof NodeHttpClient.Result.Lost(String detail)) {
                exchange.reject(
                        ProblemException.of(
                                Problem.DEADLINE,
                                "Worker " + worker.worker() + " did not respond in time (" + detail + ")."),
                        Relay.isRead(exchange) ? Problems.NOT_APPLIED : Problems.UNKNOWN,
                        _ -> {});
            } else if (workers.size() > 1) {
                forward(exchange, workers.subList(1, workers.size()), target, body);
            } else {
                throw ProblemException.of(
                        Problem.NOT_READY,
                        "Worker " + worker.worker() + " at " + address + " is unreachable (" + failure.detail()
                                + "), so the request was not executed. Choose another worker.");
            }
        });
    }
}
