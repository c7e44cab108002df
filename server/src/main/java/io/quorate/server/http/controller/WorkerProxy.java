package io.quorate.server.http.controller;

import io.quorate.api.Problem;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.server.http.exchange.Exchange;
import io.quorate.server.http.exchange.ProblemException;
import io.quorate.server.http.exchange.Problems;
import io.quorate.server.http.outgoing.NodeHttpClient;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Forwards a request to the first reachable worker. Once sent, a request is never retried on another worker. */
final class WorkerProxy {
    /** The response header that identifies the chosen worker. */
    static final CharSequence WORKER_HEADER = HttpHeaders.createOptimized("Quorate-Asked");

    private final Exchange exchange;
    private final List<WorkerView> workers;
    private final Function<WorkerView, NodeHttpClient.Request> request;
    private final BiConsumer<NodeHttpClient.Request, Consumer<NodeHttpClient.Result>> sender;

    /** @param workers the candidates in order of preference; not empty */
    WorkerProxy(
            Exchange exchange,
            List<WorkerView> workers,
            Function<WorkerView, NodeHttpClient.Request> request,
            BiConsumer<NodeHttpClient.Request, Consumer<NodeHttpClient.Result>> sender) {
        this.exchange = exchange;
        this.workers = List.copyOf(workers);
        this.request = request;
        this.sender = sender;
    }

    void forward() {
        forward(0);
    }

    private void forward(int index) {
        WorkerView worker = workers.get(index);
        exchange.with(WORKER_HEADER, worker.worker());
        sender.accept(request.apply(worker), exchange.guarded(response -> {
            switch (response) {
                case NodeHttpClient.Result.Response received -> ProxyResponse.send(exchange, received);
                case NodeHttpClient.Result.Lost(String detail) ->
                    exchange.reject(
                            ProblemException.of(
                                    Problem.DEADLINE,
                                    "Worker " + worker.worker() + " did not respond in time (" + detail + ")."),
                            exchange.method().equals("GET") ? Problems.NOT_APPLIED : Problems.UNKNOWN,
                            json -> {});
                case NodeHttpClient.Result.NotSent(String detail) -> {
                    if (index + 1 < workers.size()) {
                        forward(index + 1);
                    } else {
                        exchange.reject(ProblemException.of(Problem.NOT_READY, unreachable(worker, detail)));
                    }
                }
            }
        }));
    }

    private static String unreachable(WorkerView worker, String detail) {
        return "Worker " + worker.worker() + " at " + worker.address().http() + " is unreachable (" + detail
                + "), so the request was not executed. Choose another worker.";
    }
}
