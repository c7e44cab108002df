package io.quorate.acceptance.torture.cluster;

import io.quorate.core.cluster.LoopId;
import io.quorate.platform.threads.Pause;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Queries the controllers for the state of the cluster. Thread-safe. */
public final class ControllerView {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration SETTINGS_TIMEOUT = Duration.ofSeconds(4);
    private static final long POLL_MILLIS = 100;
    private static final JsonMapper MAPPER = new JsonMapper();

    private final TorturedCluster cluster;
    private final HttpClient http;

    public ControllerView(TorturedCluster cluster, HttpClient http) {
        this.cluster = cluster;
        this.http = http;
    }

    /** Returns the partition status from the first controller that responds. */
    public PartitionHealth partitionHealth() {
        return getFromAny("/partitions").map(PartitionHealth::of).orElse(PartitionHealth.UNKNOWN);
    }

    /** Returns the active controller, if it is reachable. Standby controllers forward the request. */
    public Optional<String> active() {
        return RunPlan.CONTROLLERS.stream()
                .flatMap(id -> get(id, "/health").stream())
                .filter(health -> health.path("active").asBoolean(false))
                .map(health -> health.path("id").asString(""))
                .findFirst();
    }

    /** Starts a backup and returns whether the controller accepted the request. */
    public boolean startBackup(Map<String, ?> request) {
        return active().filter(id -> post(id, "/admin/backup", request, REQUEST_TIMEOUT))
                .isPresent();
    }

    /** Sets the security mode and returns whether a controller accepted it. */
    boolean changeSecurity(String mode) {
        return RunPlan.CONTROLLERS.stream()
                .anyMatch(id -> post(id, "/admin/settings", Map.of("security", mode), SETTINGS_TIMEOUT));
    }

    /** Returns the time of the newest restore point, if a controller reports one. */
    public Optional<Instant> newestRestorePoint() {
        return getFromAny("/admin/backup")
                .flatMap(health -> health.at("/backup/newest").stringValueOpt())
                .map(Instant::parse);
    }

    /** Returns the degraded workers with their causes. */
    public Map<String, String> degraded() {
        return getFromAny("/workers").stream()
                .flatMap(document -> document.path("workers").valueStream())
                .filter(worker -> worker.has("degraded"))
                .collect(Collectors.toMap(
                        worker -> worker.path("id").asString(),
                        worker -> worker.path("degraded").asString()));
    }

    /** Returns the number of workers that are up, or 0 if no controller responds. */
    private long workersUp() {
        return getFromAny("/workers").stream()
                .flatMap(document -> document.path("workers").valueStream())
                .filter(worker -> worker.path("status").asString("").equals("up")
                        && LoopId.of(worker.path("id").asString()).isFirst())
                .count();
    }

    /**
     * Waits until all partitions are healthy and all workers are up. Returns the remaining problem, or an empty string.
     */
    public String awaitHealthy(Duration timeout) {
        String[] problem = {""};
        await(timeout, () -> {
            PartitionHealth now = partitionHealth();
            long up = now.isHealthy() ? workersUp() : 0;
            problem[0] = now.isHealthy() && up < RunPlan.WORKERS.size() ? up + " workers are up" : now.problem();
            return problem[0].isEmpty();
        });
        return problem[0];
    }

    /** Polls a condition and returns whether it became true within the limit. */
    public static boolean await(Duration timeout, BooleanSupplier condition) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos > 0 || !Pause.millis(POLL_MILLIS)) {
                return false;
            }
        }
        return true;
    }

    private Optional<JsonNode> get(String id, String path) {
        return send(to(id, path));
    }

    /** Returns the document from the first controller that serves it. */
    private Optional<JsonNode> getFromAny(String path) {
        return RunPlan.CONTROLLERS.stream()
                .flatMap(id -> get(id, path).stream())
                .findFirst();
    }

    private boolean post(String id, String path, Map<String, ?> request, Duration timeout) {
        return send(to(id, path)
                        .timeout(timeout)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(MAPPER.writeValueAsString(request))))
                .isPresent();
    }

    private HttpRequest.Builder to(String id, String path) {
        return HttpRequest.newBuilder(URI.create(cluster.address(id) + path)).timeout(REQUEST_TIMEOUT);
    }

    private Optional<JsonNode> send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
            return response.statusCode() == 200 ? Optional.of(MAPPER.readTree(response.body())) : Optional.empty();
        } catch (IOException | JacksonException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
