package io.quorate.node.wiring.worker;

import io.quorate.api.Problem;
import io.quorate.core.activity.HotKeys;
import io.quorate.core.activity.Traffic;
import io.quorate.core.activity.WorkerSample;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.port.WorkerService;
import io.quorate.node.wiring.stats.WorkerInstrumentation;
import io.quorate.node.wiring.stats.WorkerStats;
import io.quorate.redis.LeaderCommands;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Observes a worker's client requests for the web console and {@code quorate top}. Confined to the event loop. */
final class WorkerActivity {
    /** Watches are left out, because they last as long as the client wants. */
    private static final Set<String> DATA_ROUTES = Set.of("/kv", "/batch", "/collections", "/replicate", "/sessions");

    /** The Redis errors that correspond to an HTTP status of 500 or above. */
    private static final Set<String> SERVER_ERRORS = Set.of("loading", "misconf", "noreplicas", "tryagain", "unknown");

    private final WorkerLoop loop;
    private final Supplier<WorkerStats> stats;
    private final Supplier<Optional<Instant>> imminentExpiry;
    private final long diskBytes;
    private final long incarnation;
    private final Traffic traffic = new Traffic();
    private final HotKeys hotKeys;

    WorkerActivity(
            WorkerLoop loop,
            Supplier<WorkerStats> stats,
            Supplier<Optional<Instant>> imminentExpiry,
            Path dataDirectory,
            long incarnation) {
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

    /** Returns hooks that also count the traffic. */
    WorkerInstrumentation observing(WorkerInstrumentation metrics) {
        return new WorkerInstrumentation(
                metrics.scrape(),
                (route, method, status, nanos) -> {
                    metrics.http().record(route, method, status, nanos);
                    if (DATA_ROUTES.contains(route)) {
                        traffic.record(nanos, status >= Problem.INTERNAL.httpStatus());
                    }
                },
                (family, outcome, nanos) -> {
                    metrics.redis().record(family, outcome, nanos);
                    traffic.record(nanos, !outcome.equals("ok") && SERVER_ERRORS.contains(outcome));
                });
    }

    void count(ClientRequest request) {
        hotKeys.count(request, loop.core().map());
    }

    void tick() {
        hotKeys.tick(loop.now().monotonicNanos());
    }

    WorkerService.Activity recent() {
        Now now = loop.now();
        return new WorkerService.Activity(
                hotKeys.rates(now.monotonicNanos()), loop.core().slowRequests(now));
    }

    WorkerSample sample() {
        WorkerStats now = stats.get();
        WorkerStats.Redis redis = now.redis();
        return new WorkerSample(
                incarnation,
                traffic.totals(),
                now.storedBytes(),
                now.ledBytes(),
                now.logBytes(),
                now.freeBytes(),
                diskBytes,
                imminentExpiry.get().map(Instant::toEpochMilli),
                new WorkerSample.Redis(
                        redis.port(),
                        redis.connections(),
                        redis.blockedClients(),
                        now.pubSub().subscriptions(),
                        redis.cachedScripts(),
                        Optional.of(now.clients().bytes()),
                        Optional.of(redis.longRequests()),
                        Optional.of(redis.redelivered()),
                        Optional.of((long) redis.trackingClients()),
                        Optional.of(redis.migrations())),
                now.transactions(),
                Optional.of(now.store().cache()),
                Optional.of((long) now.backlogPercent()));
    }
}
