package io.quorate.transfer.admin;

import io.quorate.api.Problem;
import io.quorate.client.http.ConnectionSecurity;
import io.quorate.core.key.Numbering;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.AdminJson;
import io.quorate.platform.text.Urls;
import io.quorate.platform.threads.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A typed client for the admin API of the first reachable controller. Requests and responses are the records of {@link
 * AdminApi}. Thread-safe.
 */
public final class AdminClient implements AutoCloseable {
    private final Http http;
    private final Set<String> controllers;
    private final Duration timeout;

    /** One request, as an argument for code that polls or retries. */
    public interface Call<T> {
        T run() throws RequestFailedException;
    }

    /**
     * @param controllers their HTTP addresses
     * @param timeout the timeout of one request
     */
    public AdminClient(List<String> controllers, Duration timeout, ConnectionSecurity security) {
        this.http = new Http(security);
        this.controllers = new CopyOnWriteArraySet<>(controllers);
        this.timeout = timeout;
    }

    /** Repeats a request until its response meets the condition, or the timeout has passed. Returns the last response. */
    public static <T> T poll(Call<T> call, Predicate<T> isDone, long intervalMillis, Duration timeout)
            throws RequestFailedException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        T response = call.run();
        while (!isDone.test(response) && System.nanoTime() - deadlineNanos < 0 && Pause.millis(intervalMillis)) {
            response = call.run();
        }
        return response;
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

    public Numbering numbering() throws RequestFailedException {
        return new Numbering(json("/map").path("shardedDatabase").asInt(0));
    }

    public AdminApi.KeyRoute route(String key) throws RequestFailedException {
        return get("/map?key=" + Urls.encode(key), AdminApi.KeyRoute.class);
    }

    public List<AdminApi.Event> events() throws RequestFailedException {
        return get("/ui/api/events", AdminApi.Events.class).events();
    }

    public AdminApi.Settings settings() throws RequestFailedException {
        return get("/admin/settings", AdminApi.Settings.class);
    }

    public AdminApi.Plan plan(String parameter, String value) throws RequestFailedException {
        return get("/admin/plan?" + parameter + "=" + Urls.encode(value), AdminApi.Plan.class);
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

    /** Adds the members as controllers to try if the earlier ones are unreachable. */
    public void addFallbacks(AdminApi.Group group) {
        controllers.addAll(
                group.controllers().stream().map(member -> member.address()).toList());
    }

    /** Creates or replaces a user or a role. */
    public AdminApi.Access put(String collection, String name, Object body) throws RequestFailedException {
        return update("PUT", collection + "/" + Urls.encode(name), body, AdminApi.Access.class);
    }

    public <T> T get(String target, Class<T> response) throws RequestFailedException {
        return read("GET", target, json(target), response);
    }

    public <T> T post(String target, Object body, Class<T> response) throws RequestFailedException {
        return update("POST", target, body, response);
    }

    public void delete(String target) throws RequestFailedException {
        toController("DELETE", target, Optional.empty());
    }

    /** Sends a GET whose response has no record in {@link AdminApi}. */
    public JsonNode json(String target) throws RequestFailedException {
        return toController("GET", target, Optional.empty()).json();
    }

    /** Sends one request to the first reachable worker, without routing or retries. */
    public Http.Reply.Response worker(List<String> workers, Http.Request request) throws RequestFailedException {
        return send("worker", workers, request, "; the request was not applied.");
    }

    private <T> T update(String method, String target, Object body, Class<T> response) throws RequestFailedException {
        JsonNode json =
                toController(method, target, Optional.of(AdminJson.write(body))).json();
        return read(method, target, json, response);
    }

    /** Sends a request with an optional JSON body, and returns a successful response as it is. */
    public Http.Reply.Response toController(String method, String target, Optional<String> json)
            throws RequestFailedException {
        return send(
                "controller",
                controllers,
                new Http.Request(method, target, json),
                ": start one, or specify another with --controller or CONTROLLER. If a majority of the controllers is permanently lost, see 'quorate controller recover --help'.");
    }

    /** Only a GET moves on to the next node after a lost response, because any other request may have been applied. */
    private Http.Reply.Response send(String role, Collection<String> nodes, Http.Request request, String advice)
            throws RequestFailedException {
        List<String> failures = new ArrayList<>();
        for (String node : nodes) {
            switch (http.send(node, request, timeout)) {
                case Http.Reply.Response response
                when response.isSuccess() -> {
                    return response;
                }
                case Http.Reply.Response response -> throw RequestFailedException.fromResponse(response);
                case Http.Reply.NotSent(String detail) -> failures.add(node + ": " + detail);
                case Http.Reply.Lost(String detail)
                when request.method().equals("GET") -> failures.add(node + ": " + detail);
                case Http.Reply.Lost(String detail) ->
                    throw RequestFailedException.noResponse(node + " did not respond (" + detail
                            + "). The request may have been applied; check before you retry it.");
            }
        }
        throw RequestFailedException.unreachable(
                "No " + role + " is responding (" + String.join("; ", failures) + ")" + advice);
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
            return reply.isSuccess() ? Optional.of(AdminJson.readResponse(reply.json(), type)) : Optional.empty();
        } catch (JacksonException invalid) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
