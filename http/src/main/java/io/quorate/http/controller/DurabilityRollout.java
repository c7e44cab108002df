package io.quorate.http.controller;

import io.quorate.api.Problem;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.LoopId;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.WorkerView;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.ProblemException;
import io.quorate.http.monitor.RelaxedDatabases;
import io.quorate.http.outgoing.NodeHttpClient;
import io.quorate.http.outgoing.NodeHttpClient.Request;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Asks the workers until they apply the cluster's durabilities. One that is down and leads nothing is left out, because
 * it receives them with the heartbeat by which it returns. Confined to the controller's event loop.
 */
record DurabilityRollout(Vertx vertx, ControllerService service, NodeHttpClient upstream) {
    /** With one further request, it is well below the time for which the command line waits. */
    private static final long TIMEOUT_NANOS = 3_000_000_000L;

    private static final long REQUEST_TIMEOUT_MILLIS = 1_000;
    private static final long POLL_MILLIS = 20;

    /** Runs the action, or rejects the request with the workers that have not confirmed in time. */
    void await(Exchange exchange, Runnable confirmed) {
        if (service.status().clusterLevel() < FeatureLevel.V0_7) {
            confirmed.run();
        } else {
            ask(exchange, confirmed, System.nanoTime());
        }
    }

    private void ask(Exchange exchange, Runnable confirmed, long startNanos) {
        List<Integer> wanted = service.redisConfig().relaxedNumbers();
        Map<String, Request> requests = new TreeMap<>();
        service.workers().stream()
                .filter(worker -> worker.status() == WorkerView.Status.UP || worker.leads() > 0)
                .forEach(worker -> requests.put(
                        LoopId.processOf(worker.worker()).id(),
                        Request.get(worker.address().http(), "/relaxed", Map.of(), REQUEST_TIMEOUT_MILLIS)));
        upstream.sendAll(
                requests,
                result -> result.read(RelaxedDatabases.class)
                        .filter(has -> has.loops().stream().allMatch(wanted::equals)),
                exchange.guarded(replies -> {
                    requests.keySet().removeAll(replies.keySet());
                    if (requests.isEmpty()) {
                        confirmed.run();
                    } else if (System.nanoTime() - startNanos < TIMEOUT_NANOS) {
                        vertx.setTimer(POLL_MILLIS, _ -> ask(exchange, confirmed, startNanos));
                    } else {
                        throw ProblemException.of(
                                Problem.DEADLINE,
                                "The change is stored, but these workers have not confirmed it, and may still apply the former durability: "
                                        + String.join(", ", requests.keySet())
                                        + ". Repeat the change until it succeeds.");
                    }
                }));
    }
}
