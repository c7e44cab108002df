package io.quorate.http.exchange;

import io.quorate.api.Problem;
import io.quorate.http.message.ProblemException;
import io.vertx.core.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The table of a server's operations, which has the permission and the handler for a request.
 *
 * @param rows searched in order
 * @param hint follows the paths that the error for an unknown path lists
 */
public record Routes(List<Route> rows, String hint) {

    /** An unsupported method needs the permission of the last route for its path, and an unknown path needs {@code ADMIN}. */
    public Permission permission(Exchange exchange) {
        Permission permission = Permission.ADMIN;
        for (Route route : rows) {
            if (route.matches(exchange.path())) {
                permission = route.permission();
                if (route.methods().contains(exchange.method())) {
                    break;
                }
            }
        }
        return permission;
    }

    public void dispatch(Exchange exchange) {
        List<String> allowed = new ArrayList<>();
        for (Route route : rows) {
            if (route.matches(exchange.path())) {
                exchange.route(route.label());
                if (route.methods().contains(exchange.method())) {
                    route.handler().accept(exchange);
                    return;
                }
                allowed.addAll(route.methods());
            }
        }
        throw allowed.isEmpty() ? unknownPath(exchange) : unsupportedMethod(exchange, String.join(", ", allowed));
    }

    private ProblemException unknownPath(Exchange exchange) {
        String paths = rows.stream()
                .map(Route::path)
                .filter(path -> !path.startsWith("/ui/"))
                .distinct()
                .collect(Collectors.joining(", "));
        return ProblemException.of(
                Problem.NO_SUCH_PATH,
                "Unknown path '" + ProblemException.abbreviate(exchange.path()) + "'. Available paths: " + paths + hint
                        + ".");
    }

    private static ProblemException unsupportedMethod(Exchange exchange, String allowed) {
        exchange.with(HttpHeaders.ALLOW, allowed);
        return ProblemException.of(
                Problem.METHOD_NOT_ALLOWED,
                "Method " + ProblemException.abbreviate(exchange.method())
                        + " is not allowed for this path. Allowed methods: " + allowed + ".");
    }
}
