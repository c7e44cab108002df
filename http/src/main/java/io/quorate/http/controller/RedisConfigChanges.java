package io.quorate.http.controller;

import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.port.AdminRequest;
import io.quorate.core.port.ControllerService;
import io.quorate.http.monitor.DatabaseCounts;
import io.quorate.http.outgoing.NodeHttpClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes the cluster's Redis settings, unless their mapping would hide keys. Confined to the controller's event loop. */
final class RedisConfigChanges {
    private static final Logger LOG = LoggerFactory.getLogger(RedisConfigChanges.class);

    /** How long a refusal of the profile is passed to the workers that await it, before the keys are counted again. */
    private static final long REFUSAL_NANOS = 3_000_000_000L;

    private final ControllerService service;
    private final NodeHttpClient upstream;
    private boolean wantsProfile;
    private boolean isEnablingProfile;
    private String lastProblem = "";
    private Optional<String> refusal = Optional.empty();
    private long refusedNanos;

    RedisConfigChanges(ControllerService service, NodeHttpClient upstream) {
        this.service = service;
        this.upstream = upstream;
        this.wantsProfile = service.wantsProfile();
    }

    /**
     * @param refused receives the reason if the change would hide keys
     * @param callback otherwise called as by {@link ControllerService#submit}
     */
    void change(UnaryOperator<RedisConfig> change, Consumer<String> refused, Consumer<Optional<String>> callback) {
        Runnable submit =
                () -> service.submit(new AdminRequest.SetRedis(change.apply(service.redisConfig())), callback);
        int mapping = change.apply(service.redisConfig()).database();
        List<Integer> inUse = service.map().redisDatabases().isEmpty()
                ? List.of(service.redisConfig().database())
                : service.map().redisDatabases();
        if (mapping == service.redisConfig().database() || inUse.equals(List.of(mapping))) {
            submit.run();
            return;
        }
        DatabaseCounts.fetch(service, upstream, counts -> {
            if (counts.known()) {
                inUse.stream()
                        .flatMap(before -> hidden(counts, before, mapping))
                        .findFirst()
                        .ifPresentOrElse(refused, submit);
            } else {
                callback.accept(
                        Optional.of(
                                "The keys cannot be counted now. Try again when 'quorate status' shows all partitions as healthy."));
            }
        });
    }

    private static Stream<String> hidden(DatabaseCounts counts, int before, int after) {
        return counts.databases().stream()
                .filter(each -> each.keys() > 0
                        && RedisConfig.swapped(each.database(), before) != RedisConfig.swapped(each.database(), after))
                .map(each ->
                        "Database %d is not empty, and Redis clients would find its keys only in database %d. Nothing was changed. Export and delete them first, and import them afterwards."
                                .formatted(
                                        RedisConfig.swapped(each.database(), before),
                                        RedisConfig.swapped(each.database(), after)));
    }

    /**
     * Handles a heartbeat, and first asks for the profile if the worker or this controller was started with it. A new cluster
     * therefore has the profile before it has a worker.
     */
    void heartbeat(Heartbeat heartbeat, Consumer<HeartbeatResponse> callback) {
        wantsProfile &= !service.redisConfig().profile();
        boolean isAsked = heartbeat.awaitsProfile()
                && (heartbeat.cluster().isEmpty()
                        || heartbeat.cluster().equals(service.map().cluster()));
        if (!(wantsProfile || isAsked)
                || service.redisConfig().profile()
                || !service.status().active()) {
            service.heartbeat(heartbeat, callback);
        } else if (service.map().cluster().isEmpty()) {
            callback.accept(new HeartbeatResponse.NotReady("the cluster is being created"));
        } else if (refusal.isPresent() && System.nanoTime() - refusedNanos < REFUSAL_NANOS) {
            callback.accept(
                    new HeartbeatResponse.Rejected(HeartbeatResponse.Rejected.Kind.OTHER_SETTINGS, refusal.get()));
        } else {
            enableProfile(
                    service.redisDatabase() > 0
                            ? service.redisDatabase()
                            : heartbeat.address().redis().database());
            service.heartbeat(heartbeat, callback);
        }
    }

    private void enableProfile(int inUse) {
        if (!isEnablingProfile) {
            isEnablingProfile = true;
            change(config -> config.withProfile(true, inUse), this::refuseProfile, this::attemptEnded);
        }
    }

    private void refuseProfile(String reason) {
        wantsProfile = false;
        refusal = Optional.of(HeartbeatResponse.Rejected.PROFILE_REFUSED + reason);
        refusedNanos = System.nanoTime();
        isEnablingProfile = false;
        LOG.error("{}", refusal.get());
    }

    private void attemptEnded(Optional<String> problem) {
        isEnablingProfile = false;
        problem.filter(text -> !text.equals(lastProblem))
                .ifPresent(text -> LOG.info("The Redis profile is not on yet: {}", text));
        lastProblem = problem.orElse("");
    }
}
