package io.quorate.transfer.admin;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A fake controller and worker in one HTTP server, which stores the puts of batches. */
public final class StoringWorker implements AutoCloseable {
    private static final JsonMapper MAPPER = new JsonMapper();

    /** A value has the suffix {@code +ttl} if it was written with a TTL or an expiry time. */
    public final Map<String, String> values = new ConcurrentSkipListMap<>();

    /** The number of batches that are accepted before the disk is full. */
    public final AtomicInteger batchesLeft = new AtomicInteger(Integer.MAX_VALUE);

    public final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    public volatile String cluster = "first";

    public StoringWorker() throws IOException {
        server.createContext("/map", exchange -> respond(exchange, 200, map(cluster, address())));
        server.createContext("/batch", this::batch);
        server.start();
    }

    /** Returns a partition map with one worker and no partitions. */
    public static String map(String cluster, String worker) {
        return "{'cluster':'%s','version':1,'shardedDatabase':0,'partitions':0,'workers':{'w1':{'http':'%s'}}}"
                .formatted(cluster, worker);
    }

    public String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void batch(HttpExchange exchange) throws IOException {
        JsonNode items = MAPPER.readTree(exchange.getRequestBody()).path("items");
        if (batchesLeft.getAndDecrement() <= 0) {
            reject(exchange, 507, "disk-full", "The disk is full.");
            return;
        }
        for (JsonNode item : items) {
            String value = item.has("value")
                    ? item.path("value").asString()
                    : new String(
                            Base64.getDecoder().decode(item.path("valueBase64").asString()), StandardCharsets.UTF_8);
            values.put(
                    item.path("key").asString(), value + (item.has("ttl") || item.has("expiresMillis") ? "+ttl" : ""));
        }
        String applied = ",{'status':201,'revision':'7-41','existed':false}";
        respond(exchange, 200, "{'items':[" + applied.repeat(items.size()).substring(1) + "]}");
    }

    /** Responds to a request for the indexes or the libraries, of which there are none. */
    public static void noDefinitions(HttpExchange exchange) throws IOException {
        if (exchange.getRequestURI().getPath().equals("/functions")) {
            reject(exchange, 404, "key-not-found", "No libraries.");
        } else {
            respond(exchange, 200, "{'databases':[]}");
        }
    }

    public static void reject(HttpExchange exchange, int status, String problem, String detail) throws IOException {
        respond(
                exchange,
                status,
                "{'type':'urn:quorate:problem:%s','detail':'%s','outcome':'not_applied','retryable':%b}"
                        .formatted(problem, detail, status == 503));
    }

    /** Single quotes in the JSON represent double quotes. */
    public static void respond(HttpExchange exchange, int status, String json) throws IOException {
        byte[] body = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
