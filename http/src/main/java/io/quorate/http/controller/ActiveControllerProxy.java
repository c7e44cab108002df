package io.quorate.http.controller;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.ControllerStatus;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Problems;
import io.quorate.http.message.ResponseJson;
import io.quorate.http.outgoing.NodeHttpClient;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Forwards requests from a standby to the active controller. A request is forwarded at most once. */
record ActiveControllerProxy(ControllerService service, Relay relay, QuorumDiagnosis diagnosis) {
    /** Handles the request locally if this controller is active, and forwards it otherwise. */
    void activeOnly(Exchange exchange, Consumer<Exchange> local) {
        Optional<String> active = service.status().activeController();
        activeOr(exchange, local, failure -> {
            Consumer<String> reject = detail -> exchange.reject(
                    failure.withDetail(detail),
                    failure.problem() == Problem.DEADLINE ? Problems.UNKNOWN : Problems.NOT_APPLIED,
                    json -> ResponseJson.orNull(json, "activeController", active));
            if (failure.problem() == Problem.NOT_READY) {
                diagnosis.explain(exchange.guarded(why -> reject.accept(why.orElse(failure.detail()))));
            } else {
                reject.accept(failure.detail());
            }
        });
    }

    /** Like {@link #activeOnly}, but lets the caller handle a failure to forward. After a deadline, the request may be applied. */
    void activeOr(Exchange exchange, Consumer<Exchange> local, Consumer<ProblemException> onFailure) {
        ControllerStatus status = service.status();
        Optional<String> active = status.activeController();
        if (status.active()) {
            local.accept(exchange);
        } else if (active.isEmpty() || exchange.header(NodeHttpClient.FORWARDED) != null) {
            onFailure.accept(
                    ProblemException.of(active.isEmpty() ? Problem.NOT_READY : Problem.MISDIRECTED, notActive(active)));
        } else {
            relay.readBody(exchange, body -> forward(exchange, active.get(), body, onFailure));
        }
    }

    private void forward(Exchange exchange, String active, Bytes body, Consumer<ProblemException> onFailure) {
        relay.forward(exchange, active, exchange.target(), Map.of(NodeHttpClient.FORWARDED, "1"), body, failure -> {
            Problem problem = failure instanceof NodeHttpClient.Result.Lost ? Problem.DEADLINE : Problem.NOT_READY;
            String detail =
                    "The active controller " + active + " did not respond (" + failure.detail() + "). Try again.";
            onFailure.accept(ProblemException.of(problem, detail));
        });
    }

    /** Returns the error message for a request that a standby cannot handle. */
    static String notActive(Optional<String> active) {
        return active.map(address -> "This controller is not active. Send the request to " + address + ".")
                .orElse("No controller is active. Try again.");
    }
}
