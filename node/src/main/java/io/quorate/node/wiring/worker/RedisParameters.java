package io.quorate.node.wiring.worker;

import io.quorate.api.Bytes;
import io.quorate.core.access.AccessRules;
import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.controller.state.DeclarationV1;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.redis.Reply;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.AdminJson;
import io.quorate.http.message.MediaTypes;
import io.quorate.http.outgoing.Dialer;
import io.quorate.http.outgoing.NodeHttpClient;
import io.quorate.node.config.MemberConfig.Parameters;
import io.quorate.resp.command.NotificationConfig;
import io.quorate.resp.execution.ServerOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Changes the parameters of Redis that the cluster stores: the default limit, the durability and the users at the active controller, and the keyspace
 * notifications in the partitions. Confined to the worker's event loop.
 */
final class RedisParameters implements ServerOptions.DefaultLimit {

    private static final String UNREACHABLE = "no controller is reachable";
    private static final long TIMEOUT_MILLIS = 5_000;
    private static final long MAX_RESPONSE_BYTES = 16 << 10;

    /** A committed limit arrives with a heartbeat, unless another change has replaced it. */
    private static final int MAX_POLLS = 200;

    private static final long POLL_MILLIS = 10;

    private final Vertx vertx;
    private final Dialer dialer;
    private final WorkerLoop loop;
    private final WorkerHealth health;
    private final Supplier<List<String>> controllers;
    private final Runnable sendHeartbeat;
    private @Nullable NodeHttpClient http;

    /** @param controllers the URLs of the controllers, the active one first; empty while they are unknown */
    RedisParameters(
            Vertx vertx,
            Dialer dialer,
            WorkerLoop loop,
            WorkerHealth health,
            Supplier<List<String>> controllers,
            Runnable sendHeartbeat) {
        this.controllers = controllers;
        this.vertx = vertx;
        this.dialer = dialer;
        this.loop = loop;
        this.health = health;
        this.sendHeartbeat = sendHeartbeat;
    }

    /** Succeeds once this worker has the new limit. */
    @Override
    public void change(
            Optional<Long> maxBytes, Optional<SizeLimit.Policy> policy, Consumer<Optional<String>> callback) {
        change(new Parameters(maxBytes, policy, Optional.empty(), Optional.empty()), callback);
    }

    private void change(Parameters wanted, Consumer<Optional<String>> callback) {
        List<String> addresses = controllers.get();
        if (addresses.isEmpty()) {
            callback.accept(Optional.of(UNREACHABLE));
            return;
        }
        String body = AdminJson.write(new AdminApi.DefaultLimitUpdate(
                wanted.maxBytes(),
                wanted.policy().map(SizeLimit.Policy::label),
                wanted.durability().map(Durability::label),
                Optional.empty()));
        post(addresses.getFirst(), "/default-limit", body, problem -> {
            if (problem.isPresent()) {
                callback.accept(problem);
            } else {
                sendHeartbeat.run();
                awaitLimit(wanted, MAX_POLLS, callback);
            }
        });
    }

    /** Sends a change to a controller as a node, and calls back with the reason if it was not accepted. */
    void post(String controller, String path, String json, Consumer<Optional<String>> callback) {
        send(
                controller,
                path,
                json,
                result -> callback.accept(
                        result instanceof NodeHttpClient.Result.Response response && response.status() / 100 == 2
                                ? Optional.empty()
                                : Optional.of(describe(result))));
    }

    /** Sends an edit of the users, and asks for the rules that follow. Further attempts go to further controllers. */
    void edit(int attempt, AccessRules declaration, Consumer<NodeHttpClient.Result> callback) {
        List<String> addresses = controllers.get();
        if (addresses.isEmpty()) {
            callback.accept(new NodeHttpClient.Result.NotSent(UNREACHABLE));
            return;
        }
        send(addresses.get(attempt % addresses.size()), "/acl", DeclarationV1.json(declaration), result -> {
            sendHeartbeat.run();
            callback.accept(result);
        });
    }

    private void send(String controller, String path, String json, Consumer<NodeHttpClient.Result> callback) {
        if (http == null) {
            http = new NodeHttpClient(vertx, dialer, TIMEOUT_MILLIS, MAX_RESPONSE_BYTES);
        }
        Map<String, String> headers = Map.of("Content-Type", MediaTypes.JSON);
        http.send(
                new NodeHttpClient.Request("POST", controller, path, headers, Bytes.utf8(json), TIMEOUT_MILLIS),
                callback);
    }

    static String describe(NodeHttpClient.Result result) {
        return result instanceof NodeHttpClient.Result.Response response
                ? "the controller responded with " + response.status() + response.detail()
                : UNREACHABLE;
    }

    /** Makes these the parameters of the nodes that have none of their own. Release 0.6.0 cannot store them. */
    void share(SortedMap<String, String> own, Consumer<Optional<String>> callback) {
        List<String> addresses = controllers.get();
        if (own.equals(health.redis.current().parameters()) || loop.core.level() < FeatureLevel.V0_7) {
            callback.accept(Optional.empty());
        } else if (addresses.isEmpty()) {
            callback.accept(Optional.of(UNREACHABLE));
        } else {
            var update = new AdminApi.DefaultLimitUpdate(
                    Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(own));
            post(addresses.getFirst(), "/default-limit", AdminJson.write(update), callback);
        }
    }

    private void awaitLimit(Parameters wanted, int polls, Consumer<Optional<String>> callback) {
        var config = health.redis.current();
        if (polls == 0
                || config.equals(config.withDefaultLimit(wanted.maxBytes(), wanted.policy())
                        .withDefaultDurability(
                                wanted.durability().orElse(config.durability().byDefault())))) {
            callback.accept(Optional.empty());
        } else {
            vertx.setTimer(POLL_MILLIS, _ -> awaitLimit(wanted, polls - 1, callback));
        }
    }

    /** Makes a change on behalf of the node, and completes with all current values. After a failure, it may be repeated. */
    void apply(Parameters change, CompletableFuture<Optional<Parameters>> result) {
        if (change.maxBytes().isEmpty()
                && change.policy().isEmpty()
                && change.durability().isEmpty()) {
            changeNotifications(change.eventFlags(), result);
        } else {
            change(
                    change,
                    problem -> problem.ifPresentOrElse(
                            text -> result.completeExceptionally(new IOException(text)),
                            () -> changeNotifications(change.eventFlags(), result)));
        }
    }

    private void changeNotifications(Optional<String> flags, CompletableFuture<Optional<Parameters>> result) {
        Consumer<String> complete = current -> {
            RedisConfig config = health.redis.current();
            result.complete(Optional.of(new Parameters(
                    Optional.of(config.defaultLimit().maxBytes()),
                    Optional.of(config.defaultLimit().policy()),
                    Optional.of(current),
                    Optional.of(config.durability().byDefault()))));
        };
        int partitions = loop.core.map().partitions();
        if (partitions == 0) {
            result.completeExceptionally(new IOException("the cluster has no partitions yet"));
            return;
        }
        NotificationConfig config = new NotificationConfig(
                partitions,
                (batch, done) -> loop.request(
                        "",
                        new ClientRequest.Redis(batch),
                        TIMEOUT_MILLIS,
                        reply -> done.accept(((ClientReply.Executed) reply).outcome())),
                reply -> {
                    if (reply instanceof Reply.ErrorReply) {
                        result.completeExceptionally(new IOException("a partition is unavailable"));
                    } else {
                        flags.ifPresent(complete);
                    }
                });
        flags.ifPresentOrElse(config::set, () -> config.read(events -> complete.accept(events.flags())));
    }

    Future<Void> close() {
        return http == null ? Future.succeededFuture() : http.close();
    }
}
