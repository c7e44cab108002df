package io.quorate.acceptance.harness;

import io.quorate.client.http.ConnectionSecurity;
import io.quorate.transfer.admin.Http;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends requests to the first controller of a cluster that serves them. Thread-safe. */
public final class ControllerView implements AutoCloseable {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    private final List<String> controllers;
    private final Http http;
    private final Duration timeout;

    public ControllerView(String controller) {
        this(List.of(controller), ConnectionSecurity.DEFAULT, DEFAULT_TIMEOUT);
    }

    /** @param timeout that of a read. A change may take twice as long */
    public ControllerView(List<String> controllers, ConnectionSecurity security, Duration timeout) {
        this.controllers = List.copyOf(controllers);
        this.http = new Http(security);
        this.timeout = timeout;
    }

    public Optional<JsonNode> get(String path) {
        return controllers.stream().flatMap(each -> get(each, path).stream()).findFirst();
    }

    private Optional<JsonNode> get(String controller, String path) {
        return Optional.of(http.get(controller, path, timeout))
                .filter(Http.Reply::isSuccess)
                .map(Http.Reply::json);
    }

    /** Returns the first success, or else the last failure. */
    public Http.Reply post(String path, Map<String, ?> body) {
        var request =
                new Http.Request("POST", path, Optional.of(JsonMapper.shared().writeValueAsString(body)));
        Http.Reply reply = new Http.Reply.NotSent("no controller");
        for (int next = 0; next < controllers.size() && !reply.isSuccess(); next++) {
            reply = http.send(controllers.get(next), request, timeout.multipliedBy(2));
        }
        return reply;
    }

    public ClusterStatus status() {
        return controllers.stream()
                .flatMap(each -> get(each, "/workers")
                        .flatMap(workers -> get(each, "/partitions").map(all -> new ClusterStatus(workers, all)))
                        .stream())
                .findFirst()
                .orElse(ClusterStatus.UNKNOWN);
    }

    /** Returns the ID of the active controller, if it is reachable. */
    public Optional<String> active() {
        return controllers.stream()
                .flatMap(each -> get(each, "/health").stream())
                .filter(health -> health.path("active").asBoolean(false))
                .map(health -> health.path("id").asString(""))
                .findFirst();
    }

    /** Returns the time of the backup's newest restore point, which needs a full backup of every partition. */
    public Optional<Instant> newestRestorePoint() {
        return get("/admin/backup")
                .flatMap(status -> status.at("/backup/newest").stringValueOpt())
                .map(Instant::parse);
    }

    @Override
    public void close() {
        http.close();
    }
}
