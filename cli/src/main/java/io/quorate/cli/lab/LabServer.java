package io.quorate.cli.lab;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.cli.Build;
import io.quorate.simulation.cluster.InjectedBug;
import io.quorate.simulation.lab.BadLinkException;
import io.quorate.simulation.lab.LabLink;
import io.quorate.simulation.lab.Lesson;
import io.quorate.simulation.lab.Playback;
import io.quorate.simulation.recording.RecordingBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/** The lab's HTTP server. It is stateless, reads only its own jar, and opens no outgoing connections. */
public final class LabServer implements AutoCloseable {
    /** A run occupies a core, and memory until its result is sent. Additional runs wait. */
    private static final int MAX_CONCURRENT_RUNS = 2;

    private static final int MAX_CONNECTIONS = 512;
    private static final int MAX_EXCHANGE_SECONDS = 120;

    /** The lab's own files, and those shared with the web console. */
    private static final Pattern FILE = Pattern.compile("/(?:lab|ui|ui/vendor)/[a-z-]+\\.(html|css|js|svg|md)");

    private static final String TEXT = "text/plain";
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

    static final JsonMapper JSON =
            JsonMapper.builder().enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE).build();

    private final Semaphore runs = new Semaphore(MAX_CONCURRENT_RUNS, true);
    private final HttpServer server;

    /** Starts listening. */
    public LabServer(InetSocketAddress address) throws IOException {
        System.setProperty("jdk.httpserver.maxConnections", "" + MAX_CONNECTIONS);
        System.setProperty("sun.net.httpserver.maxReqTime", "" + MAX_EXCHANGE_SECONDS);
        System.setProperty("sun.net.httpserver.maxRspTime", "" + MAX_EXCHANGE_SECONDS);
        System.setProperty("sun.net.httpserver.nodelay", "true");
        server = HttpServer.create(address, 0, "/", this::handle);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    public int port() {
        return server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!exchange.getRequestMethod().equals("GET")) {
                exchange.getResponseHeaders().set("Allow", "GET");
                exchange.sendResponseHeaders(405, -1);
                return;
            }
            String path = exchange.getRequestURI().getRawPath();
            switch (path) {
                case "/" -> file(exchange, "/lab/index.html");
                case "/lab/api/about" -> sendJson(exchange, about());
                case "/lab/api/run" -> run(exchange);
                default -> file(exchange, path);
            }
        }
    }

    static Map<String, Object> about() {
        return Map.of(
                "build",
                Build.name(),
                "longest",
                RecordingBuilder.MAX_MILLIS,
                "lessons",
                Lesson.all().stream()
                        .map(lesson -> Map.of("name", lesson.name(), "title", lesson.title()))
                        .toList(),
                "plants",
                Arrays.stream(InjectedBug.values())
                        .collect(Collectors.toMap(InjectedBug::cliName, InjectedBug::description)));
    }

    private void run(HttpExchange exchange) throws IOException {
        if ("cross-site".equals(exchange.getRequestHeaders().getFirst("Sec-Fetch-Site"))) {
            sendError(exchange, 403, "Cross-site requests are not allowed.");
            return;
        }
        runs.acquireUninterruptibly();
        try {
            sendJson(
                    exchange,
                    Playback.of(new LabLink(
                            Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), ""))));
        } catch (BadLinkException bad) {
            sendError(exchange, 400, String.valueOf(bad.getMessage()));
        } catch (RuntimeException bug) {
            sendError(exchange, 500, "Internal error while running this link: " + bug);
        } finally {
            runs.release();
        }
    }

    private static void file(HttpExchange exchange, String path) throws IOException {
        Matcher name = FILE.matcher(path);
        try (InputStream in = name.matches() ? LabServer.class.getResourceAsStream(path) : null) {
            if (in == null) {
                sendError(exchange, 404, "Page not found. The lab is at /.");
            } else {
                respond(exchange, 200, TYPES.getOrDefault(name.group(1), TEXT), in.readAllBytes());
            }
        }
    }

    private void sendJson(HttpExchange exchange, Object value) throws IOException {
        respond(exchange, 200, "application/json", JSON.writeValueAsBytes(value));
    }

    private static void sendError(HttpExchange exchange, int status, String message) throws IOException {
        respond(exchange, status, TEXT, message.getBytes(StandardCharsets.UTF_8));
    }

    private static void respond(HttpExchange exchange, int status, String type, byte[] body) throws IOException {
        Map.of(
                        "Content-Type",
                        type + "; charset=utf-8",
                        "Cache-Control",
                        "no-store",
                        "X-Content-Type-Options",
                        "nosniff",
                        "Content-Security-Policy",
                        "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'")
                .forEach(exchange.getResponseHeaders()::set);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
