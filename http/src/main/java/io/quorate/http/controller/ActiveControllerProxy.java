package io.quorate.http.controller;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.ControllerStatus;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.ResponseJson;
import io.quorate.http.outgoing.NodeHttpClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Forwards requests from a standby to the active controller. A request is forwarded at most once. */
final class ActiveControllerProxy {
    private static final List<String> REQUEST_HEADERS =
            List.of("Content-Type", "Accept", "If-Match", "If-None-Match", "Last-Event-ID");
    private static final int MAX_CONTROLLER_BODY_BYTES = 1 << 20;
    /** The active controller may in turn call a worker, which gets the full timeout. */
    private static final int HOPS = 2;

    private final ControllerService service;
    private final NodeHttpClient upstream;
    private final HttpSettings settings;
    private final QuorumDiagnosis diagnosis;

    ActiveControllerProxy(
            ControllerService service, GroupService group, NodeHttpClient upstream, HttpSettings settings) {
        this.diagnosis = new QuorumDiagnosis(group, upstream);
        this.service = service;
        this.upstream = upstream;
        this.settings = settings;
    }

    /** Handles the request locally if this controller is active, and forwards it otherwise. */
    void activeOnly(Exchange exchange, Consumer<Exchange> local) {
        activeOr(exchange, local, failure -> reject(exchange, failure));
    }

    /** Like {@link #activeOnly}, for a streaming response. */
    void activeStream(Exchange exchange, StreamProxy streams, Consumer<Exchange> local) {
        streams.admit();
        Consumer<Failure> onFailure = failure -> reject(exchange, failure);
        activeOr(
                exchange,
                local,
                address -> streams.forward(
                        exchange, request(exchange, address, Bytes.EMPTY), onResponse(exchange, address, onFailure)),
                onFailure);
    }

    private void reject(Exchange exchange, Failure failure) {
        if (failure.problem() == Problem.NOT_READY) {
            diagnosis.explain(exchange.guarded(why -> reject(exchange, failure, why.orElse(failure.detail()))));
        } else {
            reject(exchange, failure, failure.detail());
        }
    }

    private static void reject(Exchange exchange, Failure failure, String detail) {
        exchange.reject(
                ProblemException.of(failure.problem(), detail),
                failure.outcome(),
                json -> ResponseJson.orNull(json, "activeController", failure.active()));
    }

    /** Why a request could not be forwarded, and whether it may have been applied. */
    record Failure(Problem problem, String detail, String outcome, Optional<String> active) {}

    /** Like {@link #activeOnly}, but lets the caller handle a failure to forward. */
    void activeOr(Exchange exchange, Consumer<Exchange> local, Consumer<Failure> onFailure) {
        activeOr(exchange, local, address -> forward(exchange, address, onFailure), onFailure);
    }

    private void activeOr(
            Exchange exchange, Consumer<Exchange> local, Consumer<String> forwarder, Consumer<Failure> onFailure) {
        ControllerStatus status = service.status();
        Optional<String> active = status.activeController();
        if (status.active()) {
            local.accept(exchange);
        } else if (active.isEmpty()) {
            onFailure.accept(new Failure(Problem.NOT_READY, notActive(active), Problems.NOT_APPLIED, active));
        } else if (exchange.header(NodeHttpClient.FORWARDED) != null) {
            onFailure.accept(new Failure(Problem.MISDIRECTED, notActive(active), Problems.NOT_APPLIED, active));
        } else {
            forwarder.accept(active.get());
        }
    }

    private void forward(Exchange exchange, String active, Consumer<Failure> onFailure) {
        Consumer<Bytes> send =
                body -> upstream.send(request(exchange, active, body), onResponse(exchange, active, onFailure));
        if (exchange.method().equals("GET") || exchange.method().equals("HEAD")) {
            send.accept(Bytes.EMPTY);
        } else {
            exchange.readBody(Math.max(settings.maxJsonBodyBytes(), MAX_CONTROLLER_BODY_BYTES), send);
        }
    }

    /** Returns the error message for a request that a standby cannot handle. */
    static String notActive(Optional<String> active) {
        return active.map(address -> "This controller is not active. Send the request to " + address + ".")
                .orElse("No controller is active. Try again.");
    }

    private static Consumer<NodeHttpClient.Result> onResponse(
            Exchange exchange, String active, Consumer<Failure> onFailure) {
        return exchange.guarded(response -> {
            switch (response) {
                case NodeHttpClient.Result.Response received -> ProxyResponse.send(exchange, received);
                case NodeHttpClient.Result.NotSent(String detail) ->
                    onFailure.accept(new Failure(
                            Problem.NOT_READY, unreachable(active, detail), Problems.NOT_APPLIED, Optional.of(active)));
                case NodeHttpClient.Result.Lost(String detail) ->
                    onFailure.accept(new Failure(
                            Problem.DEADLINE, unreachable(active, detail), Problems.UNKNOWN, Optional.of(active)));
            }
        });
    }

    private NodeHttpClient.Request request(Exchange exchange, String active, Bytes body) {
        Map<String, String> headers = exchange.headers(REQUEST_HEADERS);
        headers.putAll(exchange.forwardingHeaders());
        headers.put(NodeHttpClient.FORWARDED, "1");
        String target = exchange.withQuery(exchange.path());
        String method = exchange.method().equals("HEAD") ? "GET" : exchange.method();
        long timeoutMillis = UiKvHandler.SLOW_PATHS.contains(exchange.path())
                ? UiKvHandler.SLOW_TIMEOUT_MILLIS
                : settings.requestTimeoutMillis() * HOPS;
        return new NodeHttpClient.Request(method, active, target, headers, body, timeoutMillis);
    }

    private static String unreachable(String active, String detail) {
        return "The active controller " + active + " did not respond (" + detail + "). Try again.";
    }
}
