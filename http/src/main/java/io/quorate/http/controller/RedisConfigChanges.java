package io.quorate.http.controller;

import static io.quorate.core.message.HeartbeatResponse.Rejected.DATABASE_REFUSED;
import static io.quorate.core.message.HeartbeatResponse.Rejected.PROFILE_REFUSED;

import io.quorate.core.cluster.LoopId;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatResponse;
import io.quorate.core.port.AdminRequest;
import io.quorate.core.port.ControllerService;
import io.quorate.http.monitor.DatabaseCounts;
import io.quorate.http.outgoing.NodeHttpClient;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes the cluster's Redis settings, unless another numbering would hide keys. Confined to the controller's event loop. */
final class RedisConfigChanges {
    private static final Logger LOG = LoggerFactory.getLogger(RedisConfigChanges.class);

    /** How long a refusal is passed to the workers that await it, before the keys are counted again. */
    private static final long REFUSAL_NANOS = 3_000_000_000L;

    private final ControllerService service;
    private final NodeHttpClient upstream;
    private boolean wantsProfile;
    private boolean isAdopting;
    private String lastProblem = "";
    private Optional<Refusal> refusal = Optional.empty();

    private record Refusal(RedisConfig wanted, String reason, long nanos) {}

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
        Numbering before = service.redisConfig().numbering();
        Numbering after = change.apply(service.redisConfig()).numbering();
        if (after.equals(before) || advertised(_ -> true).equals(Set.of(after.sharded()))) {
            submit.run();
            return;
        }
        DatabaseCounts.fetch(service, upstream, counts -> {
            if (counts.known()) {
                hidden(counts, before, after).findFirst().ifPresentOrElse(refused, submit);
            } else {
                callback.accept(
                        Optional.of(
                                "The keys cannot be counted now. Try again when 'quorate status' shows all partitions as healthy."));
            }
        });
    }

    /** Returns the values of REDIS_DATABASE that these workers have for their Redis ports. */
    private Set<Integer> advertised(Predicate<String> workers) {
        return service.map().workers().entrySet().stream()
                .filter(each -> workers.test(each.getKey()))
                .map(each -> each.getValue().redis())
                .filter(redis -> redis.standalone().isPresent())
                .map(RedisEndpoints::database)
                .collect(Collectors.toSet());
    }

    private static Stream<String> hidden(DatabaseCounts counts, Numbering before, Numbering after) {
        return counts.databases().stream()
                .filter(each -> each.keys() > 0)
                .map(each -> new Database(each.database()))
                .filter(database -> before.number(database) != after.number(database))
                .map(database ->
                        "Database %d is not empty, and Redis clients would find its keys only in database %d. Nothing was changed. Export and delete them first, and import them afterwards."
                                .formatted(before.number(database), after.number(database)));
    }

    /**
     * Handles a heartbeat, and first asks for the profile or the REDIS_DATABASE with which the worker or this controller was
     * started. A new cluster therefore has them before it has a worker.
     */
    void heartbeat(Heartbeat heartbeat, Consumer<HeartbeatResponse> callback) {
        wantsProfile &= !service.redisConfig().profile();
        boolean isMember = heartbeat.cluster().isEmpty()
                || heartbeat.cluster().equals(service.map().cluster());
        boolean withProfile = wantsProfile || (isMember && heartbeat.awaitsProfile());
        Optional<Integer> database = heartbeat.wantedDatabase().filter(_ -> isMember);
        // Workers of release 0.6.0 may have a numbering of their own, which the profile keeps.
        int inUse = advertised(_ -> true).stream()
                .reduce(heartbeat.address().redis().database(), Math::max);
        UnaryOperator<RedisConfig> adopt = config -> (withProfile && !config.profile()
                        ? config.withDatabase(Optional.of(inUse).filter(_ -> config.database() == 0))
                                .withProfile(true)
                        : config)
                .withDatabase(database);
        RedisConfig wanted = adopt.apply(service.redisConfig());
        Optional<Refusal> known = refusal.filter(
                last -> last.wanted().equals(wanted) && System.nanoTime() - last.nanos() < REFUSAL_NANOS);
        if (wanted.equals(service.redisConfig()) || !service.status().active()) {
            service.heartbeat(heartbeat, callback);
        } else if (service.map().cluster().isEmpty()) {
            callback.accept(new HeartbeatResponse.NotReady("the cluster is being created"));
        } else if (known.isPresent()) {
            callback.accept(new HeartbeatResponse.Rejected(
                    HeartbeatResponse.Rejected.Kind.OTHER_SETTINGS, known.get().reason()));
        } else {
            if (!isAdopting) {
                isAdopting = true;
                Set<Integer> others = advertised(worker -> !LoopId.shareProcess(worker, heartbeat.worker()));
                String start = database.isPresent() ? DATABASE_REFUSED : PROFILE_REFUSED;
                if (database.isPresent() && others.stream().allMatch(database.get()::equals)) {
                    service.submit(new AdminRequest.SetRedis(wanted), this::attemptEnded);
                } else {
                    change(adopt, reason -> refuse(wanted, start + reason), this::attemptEnded);
                }
            }
            service.heartbeat(heartbeat, callback);
        }
    }

    private void refuse(RedisConfig wanted, String reason) {
        wantsProfile &= !reason.startsWith(PROFILE_REFUSED);
        refusal = Optional.of(new Refusal(wanted, reason, System.nanoTime()));
        isAdopting = false;
        LOG.error("{}", reason);
    }

    private void attemptEnded(Optional<String> problem) {
        isAdopting = false;
        problem.filter(text -> !text.equals(lastProblem))
                .ifPresent(text -> LOG.info("The Redis settings of a node are not stored yet: {}", text));
        lastProblem = problem.orElse("");
    }
}
