package io.quorate.http.controller;

import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Permission;
import io.quorate.http.exchange.Routes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Finds the permission and the handler for a request. */
final class Dispatcher {
    /**
     * One operation.
     *
     * @param path an exact path, or a prefix followed by a placeholder such as {@code {name}}
     */
    record Route(List<String> methods, String path, Permission permission, Consumer<Exchange> handler) {
        static Route get(String path, Permission permission, Consumer<Exchange> handler) {
            return new Route(List.of("GET", "HEAD"), path, permission, handler);
        }

        static Route getWithoutHead(String path, Permission permission, Consumer<Exchange> handler) {
            return new Route(List.of("GET"), path, permission, handler);
        }

        static Route post(String path, Permission permission, Consumer<Exchange> handler) {
            return new Route(List.of("POST"), path, permission, handler);
        }

        static Route put(String path, Permission permission, Consumer<Exchange> handler) {
            return new Route(List.of("PUT"), path, permission, handler);
        }

        static Route delete(String path, Permission permission, Consumer<Exchange> handler) {
            return new Route(List.of("DELETE"), path, permission, handler);
        }

        private boolean matches(String requested) {
            int placeholder = path.indexOf('{');
            return placeholder < 0 ? path.equals(requested) : requested.regionMatches(0, path, 0, placeholder);
        }

        private String metricLabel() {
            return path.contains("{") ? path.substring(0, path.lastIndexOf('/')) : path;
        }
    }

    private static final List<String> METHODS = List.of("GET", "HEAD", "POST", "PUT", "DELETE");

    private final List<Route> routes;
    private final StaticFiles files = new StaticFiles();

    Dispatcher(List<Route> routes) {
        this.routes = routes;
    }

    /** An unsupported method needs the permission of the last route for its path, and an unknown path needs {@code ADMIN}. */
    Permission permission(Exchange exchange) {
        Permission permission = files.has(exchange.path()) ? Permission.NONE : Permission.ADMIN;
        for (Route route : routes) {
            if (route.matches(exchange.path())) {
                permission = route.permission();
                if (route.methods().contains(exchange.method())) {
                    break;
                }
            }
        }
        return permission;
    }

    void dispatch(Exchange exchange) {
        List<String> allowed = new ArrayList<>();
        for (Route route : routes) {
            if (route.matches(exchange.path())) {
                exchange.route(route.metricLabel());
                if (route.methods().contains(exchange.method())) {
                    route.handler().accept(exchange);
                    return;
                }
                allowed.addAll(route.methods());
            }
        }
        if (!allowed.isEmpty()) {
            allowed.sort(Comparator.comparingInt(METHODS::indexOf));
            Routes.methodNotAllowed(exchange, String.join(", ", allowed));
        } else if (files.has(exchange.path())) {
            files.serve(exchange.route("/ui"));
        } else {
            Routes.notFound(
                    exchange,
                    routes.stream()
                            .map(Route::path)
                            .filter(path -> !path.startsWith("/ui/"))
                            .distinct()
                            .collect(Collectors.joining(
                                    ", ", "/, ", "; keys are served by the workers under /kv/{key}")));
        }
    }
}
