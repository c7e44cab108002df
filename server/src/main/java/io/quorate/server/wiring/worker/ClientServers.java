package io.quorate.server.wiring.worker;

import io.quorate.core.port.AccessService;
import io.quorate.core.port.WorkerService;
import io.quorate.server.http.exchange.HttpSettings;
import io.quorate.server.http.outgoing.ScanPositionClient;
import io.quorate.server.http.worker.WorkerHttp;
import io.quorate.server.redis.WorkerRedis;
import io.quorate.server.redis.command.PositionSource;
import io.quorate.server.redis.execution.RedisSettings;
import io.quorate.server.wiring.SecureLinks;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;

/** The front ends of a worker: one for HTTP and, if it is wanted, one for Redis clients. */
final class ClientServers {
    /**
     * What clients are sending over HTTP may take this part of the memory for work, and as much over the Redis
     * protocol.
     */
    private static final int RECEIVE_BUFFER_DIVISOR = 4;

    private final WorkerHttp http;
    private final Optional<WorkerRedis> redis;
    private final ScanPositionClient positions;
    private final LocalWorkerService door;

    ClientServers(
            Vertx vertx,
            Context context,
            LocalWorkerService service,
            WorkerOptions options,
            SecureLinks secure,
            WorkerMetering metering,
            AccessService access) {
        this.door = service;
        HttpSettings settings = HttpSettings.of(options.host(), options.httpPort())
                .withAllowedHosts(options.allowedHosts())
                .withRequestTimeoutMillis(options.requestTimeoutMillis())
                .withMaxValueBytes(options.maxValueBytes())
                .withMaxBufferedBytes(receivingBytes(options))
                .withConnectionHook(secure::offerHttp)
                .withAccess(access, secure);
        this.positions = new ScanPositionClient(vertx, secure.nodes(), options.requestTimeoutMillis());
        this.redis = redis(vertx, context, service, options, secure, metering, positions, access);
        this.http = new WorkerHttp(
                vertx,
                context,
                service,
                settings,
                metering.scrape(),
                metering.http(),
                cursor -> redis.flatMap(server -> server.position(cursor)));
    }

    private static long receivingBytes(WorkerOptions options) {
        return options.memory().workBytes() / RECEIVE_BUFFER_DIVISOR;
    }

    private static Optional<WorkerRedis> redis(
            Vertx vertx,
            Context context,
            WorkerService service,
            WorkerOptions options,
            SecureLinks secure,
            WorkerMetering metering,
            ScanPositionClient positions,
            AccessService access) {
        if (options.redisPort().isEmpty()) {
            return Optional.empty();
        }
        RedisSettings settings = new RedisSettings(
                options.host(),
                options.redisPort().getAsInt(),
                options.requestTimeoutMillis(),
                options.maxValueBytes(),
                options.strictMultikey(),
                options.allowFlush(),
                receivingBytes(options),
                secure::offerRedis,
                access,
                secure::userAt);
        PositionSource source = (address, cursor, whenAnswered) -> positions.fetch(
                address,
                cursor,
                answer -> whenAnswered.accept(
                        switch (answer) {
                            case ScanPositionClient.Result.Known(var position) ->
                                new PositionSource.Result.Known(position);
                            case ScanPositionClient.Result.NotReached _ -> new PositionSource.Result.NotReached();
                        }));
        return Optional.of(new WorkerRedis(vertx, context, service, settings, metering.redis(), source));
    }

    /** Binds; answers the HTTP port, or fails with a message for the person who started the process. */
    Future<Bound> start() {
        return http.start()
                .compose(httpPort -> redis.map(WorkerRedis::start)
                        .map(started -> started.map(Optional::of))
                        .orElseGet(() -> Future.succeededFuture(Optional.empty()))
                        .map(redisPort -> new Bound(httpPort, redisPort)));
    }

    /** The ports that are bound. */
    record Bound(int http, Optional<Integer> redis) {}

    /** Takes nothing further, waits for what is under way as long as the grace lasts, and closes. */
    Future<Void> close(Duration grace) {
        Future<Void> redisClosed = redis.map(server -> server.close(grace)).orElseGet(Future::succeededFuture);
        return Future.join(http.close(grace), redisClosed).<Void>mapEmpty().eventually(positions::close);
    }

    /** The figures, completed by those of the front ends. Thread-safe. */
    WorkerStats with(WorkerStats stats) {
        return stats.with(http.watches(), redis.map(WorkerRedis::connections).orElse(0), door.storeStats());
    }
}
