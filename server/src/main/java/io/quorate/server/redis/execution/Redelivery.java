package io.quorate.server.redis.execution;

import io.quorate.api.Partitioning;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.port.WorkerService;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Databases;
import io.quorate.core.redis.RedisBatch;
import io.quorate.core.redis.delivery.DeliveryTracker;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Sends the commands of a worker's {@link DeliveryTracker}s, one for each database in REDELIVER. Confined to the event loop. */
public final class Redelivery {

    private final WorkerService service;
    private final RedisSettings settings;
    private final Map<Integer, DeliveryTracker> trackers = new TreeMap<>();
    private volatile long redelivered;

    public Redelivery(WorkerService service, RedisSettings settings) {
        this.service = service;
        this.settings = settings;
        settings.redeliver()
                .forEach(database -> trackers.put(
                        database, new DeliveryTracker(new SecureRandom().nextLong(), DeliveryTracker.LEASE_SWEEPS)));
    }

    /** Returns null if pops from the database are final. */
    @Nullable DeliveryTracker tracker(int database) {
        return isOn() ? trackers.get(database) : null;
    }

    private boolean isOn() {
        return !trackers.isEmpty()
                && service.level() >= FeatureLevel.V0_4
                && service.map().partitions() > 0;
    }

    /** Sends the sweeps and confirmations that are due. */
    public void poll() {
        if (isOn()) {
            trackers.forEach((database, tracker) ->
                    tracker.next(nowMillis()).ifPresent(command -> send(database, tracker, command)));
        }
    }

    private void send(int database, DeliveryTracker tracker, Arguments command) {
        Partitioning partitioning = service.map().partitioning();
        var request = new RedisBatch(
                partitioning.of(Databases.prefix(database)),
                partitioning.partitions(),
                database,
                settings.maxValueBytes(),
                true,
                List.of(command),
                List.of(),
                Optional.empty(),
                Optional.empty());
        service.run(request, settings.commandTimeoutMillis(), outcome -> {
            tracker.ended(outcome, nowMillis());
            redelivered = trackers.values().stream()
                    .mapToLong(DeliveryTracker::redelivered)
                    .sum();
            poll();
        });
    }

    /** Whether a confirmation has not been committed yet. */
    public boolean isConfirming() {
        return trackers.values().stream().anyMatch(DeliveryTracker::isConfirming);
    }

    /** The number of pops that this worker has undone. Thread-safe. */
    public long redelivered() {
        return redelivered;
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
