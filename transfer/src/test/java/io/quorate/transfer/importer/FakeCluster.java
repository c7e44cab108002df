package io.quorate.transfer.importer;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.api.Bytes;
import io.quorate.client.QuorateClient;
import io.quorate.client.http.ConnectionSecurity;
import io.quorate.core.key.Database;
import io.quorate.core.key.KeyPrefix;
import io.quorate.core.key.Numbering;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.StoringWorker;
import io.quorate.transfer.cluster.Cluster;
import io.quorate.transfer.cluster.ClusterKeys;
import io.quorate.transfer.format.RecordLine;
import io.quorate.transfer.format.TextFormats;
import io.quorate.transfer.key.Warnings;
import io.quorate.transfer.rdb.AppendOnlyFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A fake worker that serves pages and batches over HTTP, one request at a time, and injects failures. */
final class FakeCluster implements AutoCloseable {
    private static final int ATTEMPTS = 3;
    static final Numbering NUMBERING = new Numbering(16);
    static final long NOW_MILLIS = 1_700_000_000_000L;
    static final FileFormats FORMATS =
            new FileFormats(new TextFormats(TextFormats.Quotes.AUTO, _ -> false), AppendOnlyFiles.LaterWrites.UNKNOWN);

    /** It has no address, so the cluster's identity is unknown. */
    private static final AdminClient CONTROLLERS =
            new AdminClient(List.of(), Duration.ofMinutes(1), ConnectionSecurity.DEFAULT);

    private static final JsonMapper MAPPER = new JsonMapper();

    /** The members of each listed item, other than its key and revision, by stored key. */
    final NavigableMap<Bytes, ObjectNode> records = new TreeMap<>();

    /** The size of each batch received. */
    final List<Integer> batches = new ArrayList<>();

    int pageKeys = 2;
    int pages;
    /** The index of the first request that fails; negative for none. */
    int failsAt = -1;

    int failures = Integer.MAX_VALUE;
    int failureStatus = 400;
    String failure = problem("bad-request", "not_applied");
    /** Replaces an item with its result, or with empty for {@code no-quorum}. */
    UnaryOperator<Optional<ObjectNode>> items = UnaryOperator.identity();

    /** A batch with a matching body is rejected as a whole. */
    Predicate<String> tooLarge = _ -> false;

    /** Returns the status and body of the response to a request for a collection, given its target and body. */
    BiFunction<String, String, Map.Entry<Integer, String>> collections = (_, _) -> Map.entry(404, "");

    final ClusterKeys keys;
    private final HttpServer server;

    FakeCluster() {
        try {
            server =
                    HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::handle);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.start();
        keys = new ClusterKeys(QuorateClient.builder()
                .address("http://127.0.0.1:" + server.getAddress().getPort())
                .onlyTheseWorkers()
                .deadline(Duration.ofMinutes(1))
                .attemptTimeout(Duration.ofMinutes(1))
                .retryPolicy((failed, _) -> Optional.of(Duration.ZERO).filter(_ -> failed < ATTEMPTS))
                .build());
    }

    Importer.Result load(ImportInput input, ImportOptions options, List<String> notes)
            throws IOException, CommandFailedException {
        Cluster cluster = new Cluster(keys, CONTROLLERS, _ -> {
            throw new CommandFailedException("There is no Redis port.");
        });
        return new Importer(input, options, cluster, () -> NOW_MILLIS, new Warnings(notes::add), _ -> {}).run();
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        if (exchange.getRequestURI().getPath().equals("/map")) {
            respond(exchange, 200, "{\"shardedDatabase\":" + NUMBERING.sharded() + "}");
            return;
        }
        if (exchange.getRequestURI().getPath().matches("/functions|/indexes/definitions")) {
            StoringWorker.noDefinitions(exchange);
            return;
        }
        if (exchange.getRequestURI().getPath().startsWith("/collections/")) {
            var response = collections.apply(exchange.getRequestURI().toString(), body);
            respond(exchange, response.getKey(), response.getValue());
            return;
        }
        if (exchange.getRequestURI().toString().contains("cursor=snapshot")) {
            respond(exchange, 200, "{\"items\":[],\"cursor\":\"id.\"}");
            return;
        }
        if (!body.isEmpty()) {
            batches.add(MAPPER.readTree(body).path("items").size());
        }
        String target = exchange.getRequestURI().toString();
        if (fails()) {
            respond(exchange, failureStatus, failure);
        } else if (tooLarge.test(body)) {
            respond(exchange, 413, problem("value-too-large", "not_applied"));
        } else {
            respond(exchange, 200, (body.isEmpty() ? page(target) : batch(body)).toString());
        }
    }

    private static void respond(HttpExchange exchange, int status, String json) throws IOException {
        try (exchange) {
            byte[] body = json.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        keys.client().close();
        server.stop(0);
    }

    static String problem(String type, String outcome) {
        return "{\"type\":\"urn:quorate:problem:" + type + "\",\"detail\":\"Because.\",\"outcome\":\"" + outcome
                + "\",\"retryable\":" + type.startsWith("no-") + "}";
    }

    void put(Bytes key, String members) {
        records.put(key, (ObjectNode) MAPPER.readTree(members));
    }

    static Bytes stored(int database, String name) {
        return NUMBERING.database(database).stored(Bytes.utf8(name));
    }

    private boolean fails() {
        if (failsAt == 0 && failures > 0) {
            failures--;
            return true;
        }
        failsAt = Math.max(-1, failsAt - 1);
        return false;
    }

    private JsonNode page(String target) {
        pages++;
        KeyPrefix scope = parameter(target, "db").equals("all")
                ? KeyPrefix.ALL
                : KeyPrefix.of(database(target), Bytes.utf8(parameter(target, "prefix")));
        Bytes from = Bytes.wrap(
                Base64.getUrlDecoder().decode(parameter(target, "cursor").replace("id%2E", "")));
        ObjectNode page = MAPPER.createObjectNode();
        ArrayNode listed = page.putArray("items");
        for (Map.Entry<Bytes, ObjectNode> each : records.tailMap(from, true).entrySet()) {
            if (!scope.contains(each.getKey())) {
                continue;
            }
            if (listed.size() == pageKeys) {
                page.put(
                        "cursor",
                        Base64.getUrlEncoder()
                                .withoutPadding()
                                .encodeToString(each.getKey().toArray()));
                break;
            }
            Database database = Database.of(each.getKey());
            ObjectNode item = listed.addObject().put("db", NUMBERING.number(database));
            RecordLine.put(item, "key", database.name(each.getKey()));
            item.put("revision", "7-41").setAll(each.getValue());
        }
        return page;
    }

    private static Database database(String target) {
        return NUMBERING.database(Integer.parseInt(parameter(target, "db")));
    }

    private static String parameter(String target, String name) {
        for (String each : target.substring(target.indexOf('?') + 1).split("&", -1)) {
            if (each.startsWith(name + "=")) {
                return each.substring(name.length() + 1);
            }
        }
        return "";
    }

    private JsonNode batch(String body) {
        JsonNode requested = MAPPER.readTree(body).path("items");
        ObjectNode response = MAPPER.createObjectNode();
        ArrayNode results = response.putArray("items");
        requested.forEach(item -> results.add(items.apply(Optional.of((ObjectNode) item))
                .map(each -> write(NUMBERING.database(each.path("db").asInt(0)), each))
                .orElseGet(() -> result(503, problem("no-quorum", "not_applied")))));
        return response;
    }

    static ObjectNode result(int status, String members) {
        return ((ObjectNode) MAPPER.readTree(members)).put("status", status);
    }

    private ObjectNode write(Database database, ObjectNode item) {
        if (item.has("status")) {
            return item;
        }
        Bytes key = database.stored(
                item.has("key")
                        ? Bytes.utf8(item.path("key").stringValue())
                        : Bytes.wrap(Base64.getDecoder()
                                .decode(item.path("keyBase64").stringValue())));
        if (item.path("op").asString("").equals("get")) {
            return Objects.requireNonNull(records.get(key))
                    .deepCopy()
                    .put("status", 200)
                    .put("revision", "7-41");
        }
        if (item.has("ifNoneMatch") && records.containsKey(key)) {
            return result(412, problem("condition-failed", "not_applied"));
        }
        ObjectNode stored = item.deepCopy();
        List.of("op", "db", "key", "keyBase64", "ifNoneMatch").forEach(stored::remove);
        if (stored.has("ttl")) {
            long remainingMillis =
                    Long.parseLong(stored.remove("ttl").asString("").replace("ms", ""));
            stored.put("expiresMillis", NOW_MILLIS + remainingMillis);
        }
        records.put(key, stored);
        return result(201, "{\"outcome\":\"applied\",\"revision\":\"7-41\"}");
    }
}
