package io.quorate.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.ClusterUnderTest;
import io.quorate.acceptance.cluster.NodeResponse;
import io.quorate.acceptance.contract.Contract;
import io.quorate.acceptance.contract.Document;
import io.quorate.acceptance.contract.DocumentedCall.Sample;
import io.quorate.acceptance.contract.RecordedExchange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/**
 * Sends requests to the nodes of a cluster and validates every response against the node's OpenAPI document.
 * Thread-safe.
 */
final class ContractClient implements AutoCloseable {
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(20);

    private final ClusterUnderTest cluster;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Contract worker;
    private final Contract controller;
    private final Set<String> seen = new ConcurrentSkipListSet<>();

    ContractClient(ClusterUnderTest cluster) {
        this.cluster = cluster;
        this.worker = contract("w1");
        this.controller = contract("c1");
    }

    private Contract contract(String id) {
        return new Contract(new Document(cluster.get(id, "/openapi.json").body()));
    }

    /** Returns the contract of the node's role. */
    Contract contractOf(String id) {
        return id.startsWith("w") ? worker : controller;
    }

    /** Returns the observed statuses, such as {@code GET /kv/{key} 200}. */
    Set<String> seen() {
        return Set.copyOf(seen);
    }

    RecordedExchange send(String id, String method, String target, String... headers) {
        return send(id, method, target, headers, "");
    }

    RecordedExchange sendJson(String id, String method, String target, String body, String... headers) {
        String[] all = Arrays.copyOf(headers, headers.length + 2);
        all[headers.length] = "Content-Type";
        all[headers.length + 1] = "application/json";
        return send(id, method, target, all, body);
    }

    RecordedExchange send(String id, Sample sample) {
        return send(
                id,
                sample.method(),
                sample.target(),
                sample.headers().entrySet().stream()
                        .flatMap(header -> Stream.of(header.getKey(), header.getValue()))
                        .toArray(String[]::new),
                sample.body());
    }

    /** Fails if the response does not match the document. */
    private RecordedExchange send(String id, String method, String target, String[] headers, String body) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(cluster.address(id) + target)).timeout(REQUEST_LIMIT);
        if (headers.length > 0) {
            request.headers(headers);
        }
        RecordedExchange exchanged = exchange(method, target, request.method(method, BodyPublishers.ofString(body)));
        assertThat(contractOf(id).violations(exchanged))
                .as("%s: %s", id, exchanged)
                .isEmpty();
        seen.add(method + " " + contractOf(id).pathOf(exchanged) + " " + exchanged.status());
        return exchanged;
    }

    private RecordedExchange exchange(String method, String target, HttpRequest.Builder request) {
        try {
            var response = http.send(request.build(), BodyHandlers.ofByteArray());
            return new RecordedExchange(method, target, response.statusCode(), response.headers(), response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + target, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** The replicas of a key in a cluster with three replicas. */
    record Placement(String leader, List<String> followers) {}

    Placement place(String key) {
        NodeResponse map = cluster.get("c1", "/map?key=" + key);
        return new Placement(map.text("primaryId"), List.of(follower(map, 0), follower(map, 1)));
    }

    private static String follower(NodeResponse map, int at) {
        return map.json().path("replicaIds").path(at).asString("");
    }

    @Override
    public void close() {
        http.close();
    }
}
