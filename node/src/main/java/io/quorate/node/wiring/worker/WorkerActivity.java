package io.quorate.node.wiring.worker;

import io.quorate.api.Problem;
import io.quorate.core.access.Permissions;
import io.quorate.core.activity.HotKeys;
import io.quorate.core.activity.Refusal;
import io.quorate.core.activity.Traffic;
import io.quorate.core.activity.WorkerSample;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.port.WorkerService;
import io.quorate.node.telemetry.Telemetry;
import io.quorate.node.wiring.stats.WorkerStats;
import io.quorate.redis.LeaderCommands;
import io.quorate.resp.WorkerRedis;
import io.quorate.resp.stats.RefusalLog;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Observes a worker's client requests for its metrics, the web console and {@code quorate top}. Confined to the event loop. */
final class WorkerActivity {
    /** Watches are left out, because they last as long as the client wants. */
    private static final Set<String> DATA_ROUTES = Set.of("/kv", "/batch", "/collections", "/replicate", "/sessions");

    /** The Redis errors that correspond to an HTTP status of 500 or above. */
    private static final Set<String> SERVER_ERRORS = Set.of("loading", "misconf", "noreplicas", "tryagain", "unknown");

    private static final int MAX_SAMPLED_REFUSALS = 8;

    final Telemetry telemetry;

    private final WorkerLoop loop;
    private final Supplier<WorkerStats> stats;
    private final Supplier<Optional<Instant>> imminentExpiry;
    private final long diskBytes;
    private final long incarnation;
    private final Traffic traffic = new Traffic();
    private final HotKeys hotKeys;

    WorkerActivity(
            Telemetry telemetry,
            WorkerLoop loop,
            Supplier<WorkerStats> stats,
            Supplier<Optional<Instant>> imminentExpiry,
            Path dataDirectory,
            long incarnation) {
        this.telemetry = telemetry;
        this.loop = loop;
        this.stats = stats;
        this.imminentExpiry = imminentExpiry;
        this.diskBytes = dataDirectory.toFile().getTotalSpace();
        this.incarnation = incarnation;
        this.hotKeys = new HotKeys(
                LeaderCommands.ENGINE,
                new SplittableRandom()::nextInt,
                loop.now().monotonicNanos());
    }

    void recordRequest(String route, String method, int status, long nanos) {
        telemetry.recordRequest(route, method, status, nanos);
        if (DATA_ROUTES.contains(route)) {
            traffic.record(nanos, status >= Problem.INTERNAL.httpStatus());
        }
    }

    void recordCommand(String family, String outcome, long nanos) {
        telemetry.recordCommand(family, outcome, nanos);
        traffic.record(nanos, !outcome.equals("ok") && SERVER_ERRORS.contains(outcome));
    }

    void count(ClientRequest request) {
        hotKeys.count(request, loop.core.map());
    }

    void tick() {
        hotKeys.tick(loop.now().monotonicNanos());
    }

    WorkerService.Activity recent() {
        Now now = loop.now();
        return new WorkerService.Activity(hotKeys.rates(now.monotonicNanos()), loop.core.slowRequests(now));
    }

    List<Refusal> refusals(Permissions reader) {
        RefusalLog log = stats.get().refusals();
        return Stream.concat(log.entries(false).stream(), log.entries(true).stream())
                .map(entry -> entry.shownTo(reader))
                .toList();
    }

    WorkerSample sample() {
        WorkerStats now = stats.get();
        Optional<WorkerRedis> redis = now.redis();
        return new WorkerSample(
                incarnation,
                traffic.totals(),
                now.sample().totals().storedBytes(),
                now.sample().totals().ledBytes(),
                now.sample().logBytes(),
                now.sample().freeBytes(),
                diskBytes,
                imminentExpiry.get().map(Instant::toEpochMilli),
                new WorkerSample.Redis(
                        now.redisPort(),
                        redis.map(WorkerRedis::connections).orElse(0),
                        redis.map(WorkerRedis::blockedClients).orElse(0),
                        now.pubSub().subscriptions.sum(),
                        now.cachedScripts(),
                        Optional.of(now.clients().bytes()),
                        Optional.of(now.longRequests()),
                        Optional.of(redis.map(server ->
                                        server.redelivery().redelivered.sum())
                                .orElse(0L)),
                        Optional.of(redis.map(server -> (long) server.tracking().clients())
                                .orElse(0L)),
                        Optional.of(now.migrations()),
                        Optional.of(now.refusals().entries(false).stream()
                                .limit(MAX_SAMPLED_REFUSALS)
                                .map(entry -> entry.shownTo(Permissions.NONE))
                                .toList())),
                now.sample().transactions(),
                Optional.of(now.store().cache()),
                Optional.of((long) now.sample().totals().backlogPercent()));
    }
}
