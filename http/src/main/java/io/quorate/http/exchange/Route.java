package io.quorate.http.exchange;

import java.util.List;
import java.util.function.Consumer;

/**
 * One operation of a server.
 *
 * @param path an exact path, or a prefix followed by a placeholder such as {@code {name}}
 * @param label names the route in metrics
 */
public record Route(
        List<String> methods, String path, String label, Permission permission, Consumer<Exchange> handler) {

    public static Route get(String path, Permission permission, Consumer<Exchange> handler) {
        return of(List.of("GET", "HEAD"), path, permission, handler);
    }

    public static Route getWithoutHead(String path, Permission permission, Consumer<Exchange> handler) {
        return of(List.of("GET"), path, permission, handler);
    }

    public static Route post(String path, Permission permission, Consumer<Exchange> handler) {
        return of(List.of("POST"), path, permission, handler);
    }

    public static Route put(String path, Permission permission, Consumer<Exchange> handler) {
        return of(List.of("PUT"), path, permission, handler);
    }

    public static Route patch(String path, Permission permission, Consumer<Exchange> handler) {
        return of(List.of("PATCH"), path, permission, handler);
    }

    public static Route delete(String path, Permission permission, Consumer<Exchange> handler) {
        return of(List.of("DELETE"), path, permission, handler);
    }

    private static Route of(List<String> methods, String path, Permission permission, Consumer<Exchange> handler) {
        String label = path.contains("{") ? path.substring(0, path.lastIndexOf('/')) : path;
        return new Route(methods, path, label, permission, handler);
    }

    boolean matches(String requested) {
        int placeholder = path.indexOf('{');
        return placeholder < 0 ? path.equals(requested) : requested.regionMatches(0, path, 0, placeholder);
    }
}
