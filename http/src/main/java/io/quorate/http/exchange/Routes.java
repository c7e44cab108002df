package io.quorate.http.exchange;

import io.quorate.api.Problem;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.message.ProblemException;
import io.vertx.core.http.HttpHeaders;
import java.util.function.Consumer;

/** Method and path checks shared by all endpoints. */
public final class Routes {
    private Routes() {}

    /** Allows only GET and HEAD. */
    public static void get(Exchange exchange, Consumer<Exchange> endpoint) {
        exchange.route(exchange.path());
        switch (exchange.method()) {
            case "GET", "HEAD" -> endpoint.accept(exchange);
            default -> methodNotAllowed(exchange, "GET, HEAD");
        }
    }

    /** Allows only POST. */
    public static void post(Exchange exchange, String route, Consumer<Exchange> endpoint) {
        exchange.route(route);
        if (exchange.method().equals("POST")) {
            endpoint.accept(exchange);
        } else {
            methodNotAllowed(exchange, "POST");
        }
    }

    public static void methodNotAllowed(Exchange exchange, String allowed) {
        exchange.with(HttpHeaders.ALLOW, allowed);
        exchange.reject(ProblemException.of(
                Problem.METHOD_NOT_ALLOWED,
                "Method " + ProblemException.abbreviate(exchange.method())
                        + " is not allowed for this path. Allowed methods: " + allowed + "."));
    }

    public static void notFound(Exchange exchange, String paths) {
        exchange.reject(ProblemException.of(
                Problem.NO_SUCH_PATH,
                "Unknown path '" + ProblemException.abbreviate(exchange.path()) + "'. Available paths: " + paths
                        + "."));
    }

    public static void jsonOnly(Exchange exchange) {
        if (!MediaTypes.isJson(exchange.header(HttpHeaders.CONTENT_TYPE))) {
            throw ProblemException.badRequest("This request requires the header Content-Type: application/json.");
        }
    }
}
