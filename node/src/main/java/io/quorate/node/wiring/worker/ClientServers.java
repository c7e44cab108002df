package io.quorate.node.wiring.worker;

import io.netty.channel.ChannelPipeline;
import io.quorate.api.Limits;
import io.quorate.core.access.Caller;
import io.quorate.core.port.AccessService;
import io.quorate.core.replica.rules.WorkerSettings;
import io.quorate.http.exchange.HttpSettings;
import io.quorate.http.outgoing.ScanPositionClient;
import io.quorate.http.worker.WorkerHttp;
import io.quorate.node.config.Role;
import io.quorate.node.config.Setting;
import io.quorate.node.config.Settings;
import io.quorate.node.wiring.SecureLinks;
import io.quorate.node.wiring.stats.WorkerInstrumentation;
import io.quorate.node.wiring.stats.WorkerStats;
import io.quorate.node.wiring.store.WorkerRedisEnvironment;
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
import io.quorate.resp.pubsub.PubSubMetrics;
import io.quorate.resp.stats.Migrations;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** A worker's HTTP server and its optional Redis server. */
final class ClientServers {
    private static final int HEAP_DIVISOR = 10;

    /** The workers and loops of a process share it, as they share the heap. */
    private static final ClientMemory.Reserve RESERVE = new ClientMemory.Reserve() {
        private final Semaphore permit = new Semaphore(1);

        @Override
        public long requestBytes() {
            // The margin is for the key and the other arguments.
            return HeapLimits.AFFORDABLE_VALUE_BYTES + 2L * Limits.MAX_VALUE_BYTES;
        }

        @Override
        public boolean tryAcquire() {
            return permit.tryAcquire();
        }

        @Override
        public void release() {
            permit.release();
        }
    };

    private final WorkerHttp http;
    private final Optional<WorkerRedis> redis;
    private final ScanPositionClient positions;
    private final LocalWorkerService service;
    private final RedisParameters parameters;
    private final PubSubMetrics pubSub;
    private final Migrations migrations;
    private final ClientMemory memory;
    private volatile int redisPort;

    ClientServers(
            Vertx vertx,
            Context context,
            LocalWorkerService service,
            WorkerOptions options,
            SecureLinks secure,
            WorkerInstrumentation instrumentation,
            AccessService access,
            SharedState shared,
            RedisParameters parameters) {
        this.service = service;
        this.parameters = parameters;
        this.memory = new ClientMemory(
                clientMemoryBytes(options),
                options.settings().isGiven(Setting.CLIENT_MEMORY) ? ClientMemory.Reserve.NONE : RESERVE,
                (millis, step) -> vertx.setTimer(millis, _ -> step.run()));
        this.migrations = shared.migrations();
        this.pubSub = shared.subscriptions().metrics();
        HttpSettings settings = new HttpSettings(
                options.host(),
                options.httpPort(),
                options.allowedHosts(),
                options.settings().millis(Setting.REQUEST_TIMEOUT),
                options.settings().number(Setting.MAX_VALUE_BYTES),
                HttpSettings.Limit.DEFAULT,
                secure::enableHttpTls,
                access,
                secure);
        this.positions =
                new ScanPositionClient(vertx, secure.nodes(), options.settings().millis(Setting.REQUEST_TIMEOUT));
        this.redis = redis(vertx, context, service, options, secure, instrumentation, positions, access, shared);
        this.http = new WorkerHttp(
                vertx,
                context,
                service,
                settings,
                memory,
                instrumentation.scrape(),
                instrumentation.http(),
                cursor -> redis.flatMap(server -> server.position(cursor)),
                options.process().servers());
        options.process()
                .snapshots()
                .add(
                        shared.peers().self(),
                        new SnapshotLink.Loop(
                                task -> context.runOnContext(_ -> task.run()),
                                service,
                                service::redisConfig,
                                shared.keyspace()::changes,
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
        if (options.settings().isGiven(Setting.CLIENT_MEMORY)) {
            return Math.max(ClientMemory.MIN_LIMIT_BYTES, options.settings().bytes(Setting.CLIENT_MEMORY) / loops);
        }
        long workBytes = options.memory().workBytes();
        double share = Math.min(1.0 / loops, (double) workBytes / WorkerSettings.STANDARD_WORK_BYTES) / HEAP_DIVISOR;
        long ofHeap = (long) (share * Runtime.getRuntime().maxMemory());
        return Math.max(ClientMemory.MIN_LIMIT_BYTES, Math.max(workBytes / 2, ofHeap));
    }

    private Optional<WorkerRedis> redis(
            Vertx vertx,
            Context context,
            LocalWorkerService service,
            WorkerOptions options,
            SecureLinks secure,
            WorkerInstrumentation instrumentation,
            ScanPositionClient positions,
            AccessService access,
            SharedState shared) {
        if (options.redisPort().isEmpty() && !options.settings().isGiven(Setting.REDIS_SOCKET)) {
            return Optional.empty();
        }
        RedisSettings settings = new RedisSettings(
                options.host(),
                options.redisPort().orElse(0),
                options.settings().millis(Setting.REQUEST_TIMEOUT),
                options.settings().millis(Setting.REDIS_TIMEOUT),
                options.settings().millis(Setting.REDIS_COMMIT_DELAY),
                options.settings().number(Setting.MAX_VALUE_BYTES),
                options.settings().isTrue(Setting.STRICT_MULTIKEY),
                service::redisConfig,
                options.settings().number(Setting.REDIS_KEEPALIVE),
                options.settings().list(Setting.REDELIVER).stream()
                        .map(Integer::valueOf)
                        .toList(),
                memory,
                tlsOfOtherPorts(options, secure),
                access,
                secure::userAt,
                shared,
                ServerMode.STANDALONE,
                new Discovery(discovery(options, service), service::map, shared.peers(), service::fitness),
                serverOptions(options, secure));

        return Optional.of(new WorkerRedis(
                vertx,
                context,
                service,
                settings,
                instrumentation.redis(),
                positions::fetch,
                options.process().redisClients(),
                RedisLimits.DEFAULT));
    }

    /** With REDIS_TLS_PORT, it depends on REDIS_PORT whether Redis clients may use plaintext. */
    private static Consumer<ChannelPipeline> tlsOfOtherPorts(WorkerOptions options, SecureLinks secure) {
        if (options.redisTlsPort().isEmpty() || options.settings().isTrue(Setting.REQUIRE_TLS)) {
            return secure::enableRedisTls;
        }
        return options.hasPlainRedisPort() ? secure::offerRedisTls : secure::requireRedisTls;
    }

    private ServerOptions serverOptions(WorkerOptions options, SecureLinks secure) {
        Settings settings = options.settings();
        boolean isNode = settings.role() == Role.NODE;
        Path directory = options.process().directory().root().toAbsolutePath().normalize();
        return new ServerOptions(
                new Listeners(
                        settings.list(Setting.REDIS_BIND),
                        options.hasPlainRedisPort(),
                        options.redisTlsPort(),
                        secure::requireRedisTls,
                        settings.given(Setting.REDIS_SOCKET).map(Path::of),
                        Integer.parseInt(settings.text(Setting.REDIS_SOCKET_MODE), 8)),
                Map.of(
                        "dir", directory.toString(),
                        "logfile", settings.text(Setting.LOG_FILE),
                        "protected-mode", settings.isTrue(Setting.PROTECTED_MODE) ? "yes" : "no"),
                Map.of(
                        ServerOptions.TIMEOUT, settings.number(Setting.REDIS_IDLE_TIMEOUT),
                        ServerOptions.MAX_CLIENTS, settings.number(Setting.REDIS_MAX_CLIENTS)),
                options.process().redisParameters(),
                parameters,
                isNode ? Optional.of(() -> options.process().shutdownRequested().complete(true)) : Optional.empty(),
                options.process().snapshots());
    }

    private static DiscoverySettings discovery(WorkerOptions options, LocalWorkerService service) {
        Map<ServerMode, Integer> ports = new EnumMap<>(ServerMode.class);
        options.sentinelPort().ifPresent(port -> ports.put(ServerMode.SENTINEL, port));
        options.replicaPort().ifPresent(port -> ports.put(ServerMode.REPLICA, port));
        options.clusterPort().ifPresent(port -> ports.put(ServerMode.CLUSTER, port));
        return new DiscoverySettings(
                ports,
                options.sentinelMasters(),
                () -> service.redisConfig().database(),
                options.sentinelAuth(),
                options.sentinelUser());
    }

    /** Binds the ports, or fails with a message for the operator. */
    Future<Bound> start() {
        return http.start()
                .compose(httpPort -> redis.map(WorkerRedis::start)
                        .map(started -> started.map(port -> Optional.of(port).filter(bound -> bound > 0)))
                        .orElseGet(() -> Future.succeededFuture(Optional.empty()))
                        .map(port -> new Bound(httpPort, port)))
                .onSuccess(bound -> redisPort = bound.redis().orElse(0));
    }

    /** Returns empty if the worker has no Redis server. */
    Optional<LoaderConnection> connectLoader(Caller loader) {
        return redis.map(server -> server.connectLoader(loader));
    }

    /** The bound ports. */
    record Bound(int http, Optional<Integer> redis) {}

    /** Stops accepting requests, waits up to the grace period for those in flight, and closes. */
    Future<Void> close(Duration grace) {
        Future<Void> redisClosed = redis.map(server -> server.close(grace)).orElseGet(Future::succeededFuture);
        return Future.join(http.close(grace), redisClosed)
                .<Void>mapEmpty()
                .eventually(positions::close)
                .eventually(parameters::close);
    }

    /** Adds the statistics of the servers and the store. Thread-safe. */
    WorkerStats with(
            WorkerStats stats, int cachedScripts, WorkerRedisEnvironment.Counters ofLeaders, long longRequests) {
        var ofRedis = new WorkerStats.Redis(
                redisPort,
                redis.map(WorkerRedis::connections).orElse(0),
                redis.map(WorkerRedis::blockedClients).orElse(0),
                cachedScripts,
                ofLeaders.budgetsExceeded.sum(),
                ofLeaders.reclaimedPages.sum(),
                ofLeaders.evictedKeys.sum(),
                ofLeaders.partitionLocks.sum(),
                longRequests,
                redis.map(WorkerRedis::redelivered).orElse(0L),
                redis.map(WorkerRedis::undelivered).orElse(0L),
                redis.map(server -> server.tracking().clients()).orElse(0),
                redis.map(server -> server.tracking().flushes()).orElse(0L),
                redis.map(server -> server.discovery().forwarded()).orElse(0L),
                redis.map(server -> server.discovery().switches()).orElse(0L),
                redis.filter(server -> server.discovery().isCutOff()).isPresent(),
                migrations.state());
        return stats.with(memory.usage(), http.watches(), ofRedis, pubSub, service.storeStats());
    }
}
