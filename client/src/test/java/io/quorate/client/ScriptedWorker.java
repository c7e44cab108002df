package io.quorate.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.client.http.WorkerReplies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A fake worker on its own port that sends scripted responses, repeating the last one. */
public final class ScriptedWorker implements AutoCloseable {
    /** Responds to one request. */
    public interface Step {
        void response(HttpExchange exchange) throws IOException;
    }

    record Received(String method, String target, Map<String, List<String>> headers, String body) {
        String header(String name) {
            return headers.entrySet().stream()
                    .filter(entry -> entry.getKey().equalsIgnoreCase(name))
                    .map(entry -> entry.getValue().getFirst())
                    .findFirst()
                    .orElse("");
        }
    }

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Deque<Step> steps = new ConcurrentLinkedDeque<>();
    private final List<Received> received = new CopyOnWriteArrayList<>();
    private final List<Received> maps = new CopyOnWriteArrayList<>();
    private final List<Received> sessions = new CopyOnWriteArrayList<>();
    private volatile String map = "{}";

    public ScriptedWorker() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(threads);
        server.createContext("/map", exchange -> {
            maps.add(received(exchange));
            send(exchange, 200, Map.of(), map);
        });
        server.createContext("/sessions", exchange -> {
            sessions.add(received(exchange));
            String session = "{\"session\":\"0-7-" + sessions.size() + "\",\"partition\":0,\"idleMillis\":60000}";
            send(exchange, 201, Map.of(), session);
        });
        server.createContext("/kv", this::response);
        server.createContext("/batch", this::response);
        server.createContext("/watch", this::response);
        server.createContext("/request", this::response);
        server.start();
    }

    private void response(HttpExchange exchange) throws IOException {
        received.add(received(exchange));
        Step step = steps.size() > 1 ? steps.poll() : steps.peek();
        if (step != null) {
            step.response(exchange);
        }
    }

    private static Received received(HttpExchange exchange) throws IOException {
        return new Received(
                exchange.getRequestMethod(),
                exchange.getRequestURI().toString(),
                Map.copyOf(exchange.getRequestHeaders()),
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
    }

    private static void send(HttpExchange exchange, int status, Map<String, String> headers, String body)
            throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        headers.forEach(exchange.getResponseHeaders()::add);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    static Step with(int status, Map<String, String> headers, String body) {
        return exchange -> send(exchange, status, headers, body);
    }

    /** Responds that the write was applied. */
    static Step written() {
        return with(
                201,
                Map.of("Quorate-Revision", "7-41", "Quorate-Outcome", "applied"),
                WorkerReplies.writtenBody("7-41"));
    }

    /** Responds to a read with this value. */
    static Step found(String servedBy, String value) {
        return with(200, Map.of("ETag", "\"7-41\"", "Quorate-Served-By", servedBy), value);
    }

    /** Closes the connection without a response. */
    public static Step disconnect() {
        return HttpExchange::close;
    }

    /** Blocks until the latch opens, and then closes the connection without a response. */
    static Step silence(CountDownLatch until) {
        return exchange -> {
            try {
                until.await();
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
            exchange.close();
        };
    }

    /** Streams the lines, and then drops the connection. */
    static Step stream(Lines lines) {
        return exchange -> {
            exchange.sendResponseHeaders(200, 0);
            lines.write(line -> {
                exchange.getResponseBody().write(line.getBytes(StandardCharsets.UTF_8));
                exchange.getResponseBody().flush();
            });
            exchange.close();
        };
    }

    /** Writes the body of a streaming response. */
    interface Lines {
        void write(Body body) throws IOException;
    }

    /** The body of a streaming response. */
    interface Body {
        void write(String text) throws IOException;
    }

    public ScriptedWorker then(Step step) {
        steps.add(step);
        return this;
    }

    /** Sets the response to {@code GET /map}. */
    void serveMap(String whole) {
        map = whole;
    }

    /** Returns the received requests, except those for the map and for sessions. */
    public List<Received> received() {
        return received;
    }

    List<Received> sessions() {
        return sessions;
    }

    int sessionsOpened() {
        return sessions.size();
    }

    int mapRequests() {
        return maps.size();
    }

    public String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
