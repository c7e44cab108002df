package io.quorate.http.controller;

import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Permission;
import io.quorate.http.exchange.Route;
import io.quorate.platform.files.Resources;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The files of the web UI, each loaded from the class path at its first request. No other resource is served. */
final class StaticFiles {
    /** The UI may load only its own scripts and styles, and connect only to its own origin. */
    static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self';"
            + " img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final String DIRECTORY = "/ui/";
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml",
            "txt", "text/plain; charset=utf-8");

    private static final Map<String, TaggedContent> LOADED = new ConcurrentHashMap<>();

    private StaticFiles() {}

    /** Returns the routes of the page, and of the files listed in {@code /ui/files.txt}. */
    static List<Route> routes() {
        Stream<Route> files = Resources.text(StaticFiles.class, DIRECTORY + "files.txt")
                .lines()
                .filter(name -> !name.isBlank())
                .map(name -> route(DIRECTORY + name, name));
        return Stream.concat(Stream.of(route("/", "index.html")), files).toList();
    }

    private static Route route(String path, String name) {
        return new Route(List.of("GET", "HEAD"), path, "/ui", Permission.NONE, exchange -> serve(exchange, name));
    }

    private static TaggedContent file(String name) {
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        if (type == null) {
            throw new IllegalStateException("no media type for " + name);
        }
        return new TaggedContent(type, Resources.read(StaticFiles.class, DIRECTORY + name));
    }

    private static void serve(Exchange exchange, String name) {
        exchange.with("Content-Security-Policy", CONTENT_SECURITY_POLICY)
                .with("Referrer-Policy", "no-referrer")
                .with("Cross-Origin-Opener-Policy", "same-origin")
                .with("Cross-Origin-Resource-Policy", "same-origin");
        LOADED.computeIfAbsent(name, StaticFiles::file).send(exchange);
    }
}
