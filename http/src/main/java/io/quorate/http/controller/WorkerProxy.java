package io.quorate.http.controller;

import io.quorate.api.Problem;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.outgoing.NodeHttpClient;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Forwards a request to the first reachable worker. Once sent, a request is never retried on another worker. */
final class WorkerProxy {
    /** The response header that identifies the chosen worker. */
    static final CharSequence WORKER_HEADER = HttpHeaders.createOptimized("Quorate-Asked");

    private WorkerProxy() {}

    /** @param workers the candidates in order of preference; not empty */
    static void forward(
            Exchange exchange,
            List<WorkerView> workers,
            BiConsumer<WorkerView, Consumer<NodeHttpClient.Result>> sender) {
        WorkerView worker = workers.getFirst();
        exchange.with(WORKER_HEADER, worker.worker());
        sender.accept(worker, exchange.guarded(response -> {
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
                    if (workers.size() > 1) {
                        forward(exchange, workers.subList(1, workers.size()), sender);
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
