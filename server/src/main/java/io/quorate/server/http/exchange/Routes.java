package io.quorate.server.http.exchange;

import io.quorate.api.Problem;
import io.vertx.core.http.HttpHeaders;
import java.util.function.Consumer;

/** The checks of methods and paths that all endpoints share. */
public final class Routes {
    private Routes() {}

    /** Lets GET and HEAD through to the endpoint. */
    public static void get(Exchange exchange, Consumer<Exchange> endpoint) {
        exchange.route(exchange.path());
        switch (exchange.method()) {
            case "GET", "HEAD" -> endpoint.accept(exchange);
            default -> methodNotAllowed(exchange, "GET, HEAD");
        }
    }

    /** Lets POST through to the endpoint. */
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
                "The method " + ProblemException.abbreviate(exchange.method()) + " does not fit this path: it takes "
                        + allowed + "."));
    }

    public static void notFound(Exchange exchange, String paths) {
        exchange.reject(ProblemException.of(
                Problem.NO_SUCH_PATH,
                "There is no path '" + ProblemException.abbreviate(exchange.path()) + "' here. There are " + paths
                        + "."));
    }

    /** Refuses a request that does not say that its body is JSON. */
    public static void jsonOnly(Exchange exchange) {
        if (!MediaTypes.isJson(exchange.header(HttpHeaders.CONTENT_TYPE))) {
            throw ProblemException.badRequest("This needs the header Content-Type: application/json.");
        }
    }
}
