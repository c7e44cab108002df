package io.quorate.acceptance.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.acceptance.cluster.ServedNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the state of a cluster from the controller of one of its nodes. */
final class ClusterStatus {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    private ClusterStatus() {}

    /** Waits until the cluster is healthy and has these settings and nodes, of which the voters have an asterisk. */
    static void awaitCluster(ServedNode asked, String expected) {
        await().atMost(LIMIT)
                .pollInterval(POLL)
                .untilAsserted(() -> assertThat(describe(asked)).isEqualTo(expected));
    }

    private static String describe(ServedNode asked) throws InterruptedException {
        JsonNode summary = get(asked, "/partitions").path("summary");
        if (summary.path("underReplicated").asInt(1)
                        + summary.path("leaderless").asInt(1)
                        + summary.path("behind").asInt(1)
                > 0) {
            return "unhealthy: " + summary;
        }
        StringBuilder text =
                new StringBuilder(summary.path("replicas") + " replicas, quorum " + summary.path("writeQuorum") + ":");
        for (JsonNode worker : get(asked, "/workers").path("workers")) {
            text.append(' ')
                    .append(worker.path("id").asString())
                    .append(worker.path("voter").asBoolean(false) ? "*" : "");
        }
        return text.toString();
    }

    /** Returns a missing node while the port is closed. */
    static JsonNode get(ServedNode node, String path) throws InterruptedException {
        try {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create(node.address() + path)).build();
            return JsonMapper.shared()
                    .readTree(HTTP.send(request, HttpResponse.BodyHandlers.ofString())
                            .body());
        } catch (IOException starting) {
            return JsonMapper.shared().missingNode();
        }
    }
}
