package io.quorate.storage.backup;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import software.amazon.awssdk.utils.Md5Utils;

/** An S3 server on loopback that stores objects, records requests, and fails those that a test chooses. */
final class MockS3 implements AutoCloseable {
    /** @param hasMd5 whether the {@code Content-MD5} header matches the body */
    record Request(String method, String host, String path, boolean hasMd5, long nanos) {}

    record Failure(int status, String body, Map<String, String> headers) {
        Failure(int status, String body) {
            this(status, body, Map.of());
        }

        static Optional<Failure> of(int status, String code, String message) {
            return Optional.of(new Failure(
                    status, "<Error><Code>%s</Code><Message>%s</Message></Error>".formatted(code, message)));
        }
    }

    final List<Request> requests = new CopyOnWriteArrayList<>();
    final Map<String, byte[]> objects = new ConcurrentHashMap<>();

    /** The entity tag of every object; empty for a server that sends none. It is opaque, as with SSE-KMS. */
    volatile String entityTag = "\"opaque\"";

    /** By how much the body of each response ends early. */
    volatile int missingBytes;

    volatile Function<Request, Optional<Failure>> failures = _ -> Optional.empty();

    private final HttpServer server;

    MockS3() throws IOException {
        this(HttpServer.create());
    }

    private MockS3(HttpServer server) throws IOException {
        this.server = server;
        server.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", this::serve);
        server.start();
    }

    static MockS3 withTls(SSLContext tls) throws IOException {
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        return new MockS3(server);
    }

    int port() {
        return server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            Request request = new Request(
                    exchange.getRequestMethod(),
                    Objects.requireNonNull(exchange.getRequestHeaders().getFirst("Host")),
                    exchange.getRequestURI().getPath(),
                    Base64.getEncoder()
                            .encodeToString(Md5Utils.computeMD5Hash(body))
                            .equals(exchange.getRequestHeaders().getFirst("Content-MD5")),
                    System.nanoTime());
            requests.add(request);
            Optional<Failure> failure = failures.apply(request);
            byte[] response = failure.map(each -> each.body().getBytes(StandardCharsets.UTF_8))
                    .orElseGet(() -> apply(request, body));
            failure.map(Failure::headers)
                    .orElse(entityTag.isEmpty() ? Map.of() : Map.of("ETag", entityTag))
                    .forEach(exchange.getResponseHeaders()::add);
            exchange.sendResponseHeaders(
                    failure.map(Failure::status).orElse(200), response.length == 0 ? -1 : response.length);
            exchange.getResponseBody().write(response, 0, Math.max(0, response.length - missingBytes));
            exchange.getResponseBody().flush();
        }
    }

    private byte[] apply(Request request, byte[] body) {
        switch (request.method()) {
            case "PUT" -> objects.put(request.path(), body);
            case "DELETE" -> objects.remove(request.path());
            default -> {
                return Objects.requireNonNull(objects.get(request.path()));
            }
        }
        return new byte[0];
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
