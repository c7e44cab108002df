package io.quorate.cli.client;

import io.quorate.api.Problem;
import io.quorate.server.http.controller.AdminApi;
import io.quorate.server.http.controller.AdminJson;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** A typed client for the controller's admin API. Requests and responses are the records of {@link AdminApi}. */
public final class AdminClient implements AutoCloseable {
    private final ClusterClient http;

    /** One request, as an argument for code that polls or retries. */
    public interface Call<T> {
        T run() throws RequestFailedException;
    }

    public AdminClient(ClusterClient http) {
        this.http = http;
    }

    public AdminApi.Health health() throws RequestFailedException {
        return get("/health", AdminApi.Health.class);
    }

    public List<AdminApi.Worker> workers() throws RequestFailedException {
        return get("/workers", AdminApi.Workers.class).workers();
    }

    public AdminApi.Partitions partitions() throws RequestFailedException {
        return get("/partitions", AdminApi.Partitions.class);
    }

    public AdminApi.KeyRoute route(String key) throws RequestFailedException {
        return get("/map?key=" + ClusterClient.encoded(key), AdminApi.KeyRoute.class);
    }

    public List<AdminApi.Event> events() throws RequestFailedException {
        return get("/ui/api/events", AdminApi.Events.class).events();
    }

    public AdminApi.Settings settings() throws RequestFailedException {
        return get("/admin/settings", AdminApi.Settings.class);
    }

    public AdminApi.Plan plan(String parameter, String value) throws RequestFailedException {
        return get("/admin/plan?" + parameter + "=" + ClusterClient.encoded(value), AdminApi.Plan.class);
    }

    public AdminApi.BackupStatus backup() throws RequestFailedException {
        return get("/admin/backup", AdminApi.BackupStatus.class);
    }

    public AdminApi.Access access() throws RequestFailedException {
        return get("/admin/access", AdminApi.Access.class);
    }

    /** Lists the controller group, and adds its members to the addresses that this client tries. */
    public AdminApi.Group group() throws RequestFailedException {
        AdminApi.Group group = get("/admin/controllers", AdminApi.Group.class);
        addFallbacks(group);
        return group;
    }

    public void addFallbacks(AdminApi.Group group) {
        http.addFallbacks(
                group.controllers().stream().map(member -> member.address()).toList());
    }

    /** Creates or replaces a user or a role. */
    public AdminApi.Access put(String collection, String name, Object body) throws RequestFailedException {
        String target = collection + "/" + ClusterClient.encoded(name);
        return read("PUT", target, http.change("PUT", target, AdminJson.members(body)), AdminApi.Access.class);
    }

    public <T> T get(String target, Class<T> response) throws RequestFailedException {
        return read("GET", target, http.controller(target), response);
    }

    public <T> T post(String target, Object body, Class<T> response) throws RequestFailedException {
        return read("POST", target, http.change("POST", target, AdminJson.members(body)), response);
    }

    public void delete(String target) throws RequestFailedException {
        http.delete(target);
    }

    private static <T> T read(String method, String target, JsonNode body, Class<T> response)
            throws RequestFailedException {
        try {
            return AdminJson.readResponse(body, response);
        } catch (JacksonException invalid) {
            String member = invalid.getPath().isEmpty()
                    ? ""
                    : " at '" + invalid.getPath().getLast().getPropertyName() + "'";
            String message = "The response to " + method + " " + target + " is incomplete or invalid" + member
                    + ". Check that the address belongs to a Quorate controller.";
            throw method.equals("GET")
                    ? RequestFailedException.notApplied(Problem.INTERNAL, message)
                    : RequestFailedException.unknownOutcome(message);
        }
    }

    /** Parses the reply of one particular controller; empty if the request failed or the response is invalid. */
    public static <T> Optional<T> parse(Http.Reply reply, Class<T> type) {
        try {
            return reply instanceof Http.Reply.Response response && response.isSuccess()
                    ? Optional.of(AdminJson.readResponse(response.json(), type))
                    : Optional.empty();
        } catch (JacksonException invalid) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
