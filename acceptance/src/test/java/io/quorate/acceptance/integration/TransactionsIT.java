package io.quorate.acceptance.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Transactions across partitions, on a cluster in one process. */
class TransactionsIT {
    private static final ClusterUnderTest CLUSTER = ClusterUnderTest.inOneProcess("transactions");
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final int TIMEOUT_MILLIS = 60_000;

    @AfterAll
    static void end() {
        CLUSTER.close();
    }

    private static HttpResponse<String> atomic(String idempotencyKey, String items)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + (CLUSTER.port() + 1) + "/batch"))
                .headers("Content-Type", "application/json", "Idempotency-Key", idempotencyKey)
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"atomic\":true,\"items\":[" + items.replace('\'', '"') + "]}"))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }

    private static JsonNode stored(String key) {
        return JSON.readTree(CLUSTER.get("w2", "/kv?values=true&prefix=" + key).body())
                .path("items")
                .path(0);
    }

    @Test
    void eachKeyHasItsOwnRevisionAndARetryGetsTheSameResponse() throws Exception {
        IntStream.range(0, 5).forEach(_ -> CLUSTER.putEventually("w1", "one-b", "1"));
        String items =
                "{'op':'add','key':'one-a','add':5},{'op':'add','key':'one-b','add':5},{'op':'put','key':'one-c','value':'x','ttl':'1h'}";
        String response = atomic("first", items).body();
        // The second follower can acknowledge at any time.
        String acks = "\"acks\":[23],";
        assertThat(atomic("first", items).body().replaceFirst(acks, "")).isEqualTo(response.replaceFirst(acks, ""));

        JsonNode results = JSON.readTree(response).path("items");
        assertThat(results)
                .hasSize(3)
                .allSatisfy(
                        item -> assertThat(stored(item.path("key").asString()).path("revision"))
                                .isEqualTo(item.path("revision")));
        assertThat(results.path(0).path("revision"))
                .isNotEqualTo(results.path(1).path("revision"));
        assertThat(stored("one-b").path("value").asString()).isEqualTo("6");
        assertThat(stored("one-c").has("expiresMillis")).isTrue();
    }

    @Test
    void aFailedConditionNamesItsItemAndLeavesNothingChangedOrLocked() throws Exception {
        HttpResponse<String> response = atomic(
                "second",
                "{'op':'put','key':'two-a','value':'x'},{'op':'put','key':'two-b','value':'x'},{'op':'get','key':'two-c','ifMatch':'*'}");
        assertThat(response.statusCode()).isEqualTo(412);
        assertThat(JSON.readTree(response.body()).path("item").asInt()).isEqualTo(2);
        assertThat(stored("two-").isMissingNode()).isTrue();
        Programs.eventually(() -> assertThat(
                        List.of(metric("completed_total") > 0, metric("open") == 0, metric("locked_keys") == 0))
                .containsOnly(true));
    }

    @Test
    void tooManyBytesAreRefusedBeforeAnythingIsLocked() throws Exception {
        String items = IntStream.range(0, 3)
                .mapToObj(number -> "{'op':'put','key':'three-%d','value':'%s'}".formatted(number, "x".repeat(800_000)))
                .collect(Collectors.joining(","));
        HttpResponse<String> response = atomic("third", items);
        assertThat(response.statusCode()).isEqualTo(413);
        assertThat(response.body()).contains("at most 1024 keys, 128 partitions and 2097152 bytes");
        assertThat(stored("three-").isMissingNode()).isTrue();
    }

    @Test
    void noListingOrSnapshotShowsHalfOfATransaction() throws Exception {
        String[] keys =
                IntStream.range(0, 12).mapToObj(number -> "four-" + number).toArray(String[]::new);
        String[] pairs = Stream.of(keys).flatMap(key -> Stream.of(key, "x")).toArray(String[]::new);
        try (Jedis writer = new Jedis("127.0.0.1", CLUSTER.port() - 999, TIMEOUT_MILLIS);
                Jedis reader = new Jedis("127.0.0.1", CLUSTER.port() - 998, TIMEOUT_MILLIS)) {
            CompletableFuture<Void> writes =
                    CompletableFuture.runAsync(() -> IntStream.range(0, 30).forEach(_ -> {
                        writer.mset(pairs);
                        writer.del(keys);
                    }));
            while (!writes.isDone()) {
                assertThat(reader.keys("four-*").size()).isIn(0, keys.length);
                assertThat(JSON.readTree(CLUSTER.get("w3", "/kv?prefix=four-").body())
                                .path("items")
                                .size())
                        .isIn(0, keys.length);
                String listing = "/kv?prefix=four-&values=true&cursor=";
                String snapshot = JSON.readTree(
                                CLUSTER.get("w4", listing + "snapshot").body())
                        .required("cursor")
                        .asString();
                assertThat(JSON.readTree(CLUSTER.get("w4", listing + snapshot).body())
                                .required("items")
                                .size())
                        .isIn(0, keys.length);
            }
            writes.get();
        }
    }

    private static double metric(String suffix) {
        String name = "quorate_transactions_" + suffix + " ";
        return CLUSTER.workers().stream()
                .map(worker -> CLUSTER.get(worker, "/metrics")
                        .body()
                        .lines()
                        .filter(line -> line.startsWith(name))
                        .findAny()
                        .orElseThrow(() -> new AssertionError(worker + " has no metric " + name)))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .sum();
    }
}
