package io.quorate.http.controller;

import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Routes;
import io.quorate.platform.files.Resources;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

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

    private final Map<String, String> namesByPath = new TreeMap<>();
    private final Map<String, TaggedContent> loaded = new ConcurrentHashMap<>();

    /** Serves the files listed in {@code /ui/files.txt}. */
    StaticFiles() {
        String list = Resources.text(StaticFiles.class, DIRECTORY + "files.txt");
        list.lines().filter(name -> !name.isBlank()).forEach(name -> namesByPath.put(DIRECTORY + name, name));
        namesByPath.put("/", "index.html");
    }

    private static TaggedContent file(String name) {
        String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        if (type == null) {
            throw new IllegalStateException("no media type for " + name);
        }
        return new TaggedContent(type, Resources.read(StaticFiles.class, DIRECTORY + name));
    }

    boolean has(String path) {
        return namesByPath.containsKey(path);
    }

    void serve(Exchange exchange) {
        if (!exchange.method().equals("GET") && !exchange.method().equals("HEAD")) {
            Routes.methodNotAllowed(exchange, "GET, HEAD");
            return;
        }
        exchange.with("Content-Security-Policy", CONTENT_SECURITY_POLICY)
                .with("Referrer-Policy", "no-referrer")
                .with("Cross-Origin-Opener-Policy", "same-origin")
                .with("Cross-Origin-Resource-Policy", "same-origin");
        loaded.computeIfAbsent(Objects.requireNonNull(namesByPath.get(exchange.path())), StaticFiles::file)
                .send(exchange);
    }
}
