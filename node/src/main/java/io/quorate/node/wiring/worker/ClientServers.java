package io.quorate.node.wiring.worker;

import io.netty.channel.ChannelPipeline;
import io.quorate.api.Limits;
import io.quorate.core.access.Caller;
import io.quorate.core.port.AccessService;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.worker.WorkerHttp;
import io.quorate.node.config.RedisBehavior;
import io.quorate.node.config.RedisPorts;
import io.quorate.node.wiring.NodeContext;
import io.quorate.node.wiring.SecureLinks;
import io.quorate.node.wiring.stats.WorkerStats;
import io.quorate.node.wiring.store.StoreExecutor;
import io.quorate.platform.heap.ClientMemory;
import io.quorate.platform.heap.HeapLimits;
import io.quorate.resp.LoaderConnection;
import io.quorate.resp.WorkerRedis;
import io.quorate.resp.discovery.Discovery;
import io.quorate.resp.discovery.DiscoverySettings;
import io.quorate.resp.discovery.ServerMode;
import io.quorate.resp.execution.Listeners;
import io.quorate.resp.execution.RedisLimits;
import io.quorate.resp.execution.RedisSettings;
import io.quorate.resp.execution.ServerOptions;
import io.quorate.resp.execution.SharedState;
import io.quorate.resp.execution.SnapshotLink;
import io.quorate.resp.execution.UserChanges;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** A worker's HTTP server and its optional Redis server. */
final class ClientServers {
    private static final int HEAP_DIVISOR = 10;

    /** The workers and loops of a process share it, as they share the heap. The margin is for the other arguments. */
    private static final ClientMemory.Reserve RESERVE =
            new ClientMemory.Reserve(HeapLimits.AFFORDABLE_VALUE_BYTES + 2L * Limits.MAX_VALUE_BYTES, new Semaphore(1));

    private final WorkerHttp http;
    private final Optional<WorkerRedis> redis;
    private final LocalWorkerService service;
    private final RedisParameters parameters;
    private final UserChanges users;
    private final SharedState shared;
    private final ClientMemory memory;
    private volatile int redisPort;

    ClientServers(
            Vertx vertx,
            Context context,
            LocalWorkerService service,
            WorkerOptions options,
            SecureLinks secure,
            WorkerActivity activity,
            AccessService access,
            SharedState shared,
            RedisParameters parameters) {
        this.service = service;
        this.parameters = parameters;
        this.users = new AclEdits(
                new AclRollout(context, access, parameters, shared.peers()),
                options.node().userEditor(),
                options.node(),
                service::numbering);
        this.memory = new ClientMemory(
                clientMemoryBytes(options),
                options.config().clientMemoryBytes().isPresent() ? ClientMemory.Reserve.NONE : RESERVE,
                (millis, step) -> vertx.setTimer(millis, _ -> step.run()));
        this.shared = shared;
        HttpSettings settings =
                options.node().http(options.network(), options.config().maxValueBytes(), secure, access);
        this.redis = options.config().redisPorts().urls().isEmpty()
                ? Optional.empty()
                : Optional.of(new WorkerRedis(
                        vertx,
                        context,
                        service,
                        redisSettings(options, secure, access),
                        activity::recordCommand,
                        options.process().redisClients(),
                        RedisLimits.DEFAULT));
        this.http = new WorkerHttp(
                vertx,
                context,
                service,
                settings,
                memory,
                activity.telemetry::scrape,
                activity::recordRequest,
                options.process().servers());
        options.process()
                .snapshots()
                .add(
                        shared.peers().self,
                        new SnapshotLink.Loop(
                                task -> context.runOnContext(_ -> task.run()),
                                service,
                                service::redisConfig,
                                shared.keyspace().changes::sum,
                                this::stopClients));
    }

    private void stopClients() {
        redis.ifPresent(WorkerRedis::stopClients);
        var _ = http.close(Duration.ofSeconds(1));
    }

    /**
     * By default, half of the memory for requests in flight, or a tenth of a large heap. The latter shrinks with the former
     * if many workers share the heap. The loops of a worker divide it.
     */
    static long clientMemoryBytes(WorkerOptions options) {
        int loops = options.process().loops();
        Optional<Long> given = options.config().clientMemoryBytes();
        if (given.isPresent()) {
            return Math.max(ClientMemory.MIN_LIMIT_BYTES, given.get() / loops);
        }
        long workBytes = options.memory().workBytes();
        double share = Math.min(1.0 / loops, (double) workBytes / WorkerSettings.STANDARD_WORK_BYTES) / HEAP_DIVISOR;
        long ofHeap = (long) (share * Runtime.getRuntime().maxMemory());
        return Math.max(ClientMemory.MIN_LIMIT_BYTES, Math.max(workBytes / 2, ofHeap));
    }

    private RedisSettings redisSettings(WorkerOptions options, SecureLinks secure, AccessService access) {
        RedisPorts ports = options.config().redisPorts();
        RedisBehavior behavior = options.config().redis();
        DiscoverySettings discovery = new DiscoverySettings(
                ports.discovery(), ports.masters(), service::numbering, ports.sentinelAuth(), ports.sentinelUser());
        return new RedisSettings(
                options.network().host(),
                ports.first().orElse(0),
                options.common().requestTimeoutMillis(),
                behavior.timeoutMillis(),
                options.config().maxValueBytes(),
                behavior.isStrictMultikey(),
                service::redisConfig,
                behavior.keepAliveSeconds(),
                behavior.redeliver(),
                memory,
                tlsOfOtherPorts(options, secure),
                access,
                secure::userAt,
                shared,
                ServerMode.STANDALONE,
                new Discovery(discovery, service::map, shared.peers(), service::fitness),
                serverOptions(options, secure));
    }

    /** With REDIS_TLS_PORT, it depends on REDIS_PORT whether Redis clients may use plaintext. */
    private static Consumer<ChannelPipeline> tlsOfOtherPorts(WorkerOptions options, SecureLinks secure) {
        RedisPorts ports = options.config().redisPorts();
        if (ports.tls().isEmpty() || options.node().config().security().requiresTls()) {
            return secure::enableRedisTls;
        }
        return secure.redisTls(ports.plain().isPresent());
    }

    private ServerOptions serverOptions(WorkerOptions options, SecureLinks secure) {
        NodeContext node = options.node();
        RedisPorts ports = options.config().redisPorts();
        return new ServerOptions(
                new Listeners(
                        ports.bind(),
                        ports.plain().isPresent(),
                        ports.tls(),
                        secure.redisTls(false),
                        ports.socket(),
                        ports.socketMode()),
                Map.of(
                        "dir",
                                node.directory()
                                        .root()
                                        .toAbsolutePath()
                                        .normalize()
                                        .toString(),
                        "logfile", options.common().logFile().orElse(""),
                        "protected-mode", node.config().security().isProtected() ? "yes" : "no"),
                users,
                parameters,
                node.hasBothRoles()
                        ? Optional.of(() -> node.link().shutdownRequested.complete(true))
                        : Optional.empty(),
                options.process().snapshots());
    }

    /** Binds the ports, or fails with a message for the operator. */
    Future<Void> start() {
        return http.start()
                .compose(_ -> redis.map(WorkerRedis::start).orElse(Future.succeededFuture(0)))
                .onSuccess(port -> redisPort = port)
                .mapEmpty();
    }

    /** Returns empty if the worker has no Redis server. */
    Optional<LoaderConnection> connectLoader(Caller loader) {
        return redis.map(server -> server.connectLoader(loader));
    }

    /** Stops accepting requests, waits up to the grace period for those in flight, and closes. */
    Future<Void> close(Duration grace) {
        Future<Void> redisClosed = redis.map(server -> server.close(grace)).orElseGet(Future::succeededFuture);
        return Future.join(http.close(grace), redisClosed).<Void>mapEmpty().eventually(parameters::close);
    }

    /** Adds the statistics of the servers and the store. Thread-safe. */
    WorkerStats stats(WorkerStats.Sample sample, StoreExecutor store) {
        return new WorkerStats(
                sample,
                http.watches(),
                memory.usage(),
                redis,
                redisPort,
                shared.scripts().engine.cachedScripts(),
                store.tasks.started.sum(),
                shared.keyspace(),
                shared.migrations().state(),
                shared.subscriptions().metrics,
                shared.refusals(),
                store.stats());
    }
}
