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
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the commands of a worker's {@link DeliveryTracker}s, one for each database in REDELIVER. If the cluster has redelivery for all
 * databases, each has a tracker only while the worker's clients use it. Confined to the event loop.
 */
public final class Redelivery {

    public static final long POLL_MILLIS = DeliveryTracker.SWEEP_MILLIS / 4;

    /** A longer time between two polls, or until the reply to a sweep, is a stall. */
    private static final long STALL_MILLIS = 3 * POLL_MILLIS;

    private final WorkerService service;
    private final RedisSettings settings;
    private final Map<Integer, DeliveryTracker> trackers = new TreeMap<>();

    /** When the command in flight of each database was sent. */
    private final Map<Integer, Long> sentMillis = new TreeMap<>();

    private final LongSupplier nanos;
    private final LongAdder redelivered = new LongAdder();
    private long polledMillis;
    private long resumedMillis;
    private Runnable whenActive = () -> {};

    public Redelivery(WorkerService service, RedisSettings settings, LongSupplier nanos) {
        this.nanos = nanos;
        this.polledMillis = nowMillis();
        this.resumedMillis = polledMillis - STALL_MILLIS;
        this.service = service;
        this.settings = settings;
        settings.redeliver().forEach(database -> trackers.put(database, newTracker()));
    }

    /** Sets what starts the calls of {@link #poll}, which may pause while it is not {@linkplain #isActive active}. */
    public void whenActive(Runnable listener) {
        whenActive = listener;
    }

    public boolean isActive() {
        return !trackers.isEmpty();
    }

    /** Notes a command in the database. Returns null if pops from it are final. */
    @Nullable DeliveryTracker tracker(int database) {
        if (database == 0 || !settings.config().get().redeliver()) {
            return isOn() && settings.redeliver().contains(database) ? trackers.get(database) : null;
        }
        boolean wasActive = isActive();
        DeliveryTracker tracker = trackers.computeIfAbsent(database, _ -> newTracker());
        tracker.used();
        if (!wasActive) {
            polledMillis = nowMillis();
            whenActive.run();
        }
        return tracker;
    }

    private static DeliveryTracker newTracker() {
        return new DeliveryTracker(new SecureRandom().nextLong(), DeliveryTracker.LEASE_SWEEPS);
    }

    private boolean isOn() {
        return !trackers.isEmpty()
                && service.level() >= FeatureLevel.V0_4
                && service.map().partitions() > 0;
    }

    /** Whether this worker or the partition of a queue is stalled, or has just resumed, so that clients may have timed out. */
    boolean wasStalled() {
        long now = nowMillis();
        return now - polledMillis > STALL_MILLIS
                || now - resumedMillis < STALL_MILLIS
                || sentMillis.values().stream().anyMatch(sent -> now - sent > STALL_MILLIS);
    }

    /** Sends the sweeps and confirmations that are due. Must be called at least every {@link #POLL_MILLIS}. */
    public void poll() {
        long now = nowMillis();
        resumedMillis = now - polledMillis > STALL_MILLIS ? now : resumedMillis;
        polledMillis = now;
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
        long startMillis = nowMillis();
        sentMillis.put(database, startMillis);
        service.run(request, settings.commandTimeoutMillis(), outcome -> {
            sentMillis.remove(database);
            resumedMillis = nowMillis() - startMillis > STALL_MILLIS ? nowMillis() : resumedMillis;
            long before = tracker.redelivered();
            tracker.ended(outcome, nowMillis());
            redelivered.add(tracker.redelivered() - before);
            if (tracker.isIdle() && !settings.redeliver().contains(database)) {
                trackers.remove(database);
            }
            poll();
        });
    }

    /** Whether a confirmation has not been committed yet. */
    public boolean isConfirming() {
        return trackers.values().stream().anyMatch(DeliveryTracker::isConfirming);
    }

    /** The number of pops that this worker has undone. Thread-safe. */
    public long redelivered() {
        return redelivered.sum();
    }

    long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
    }
}
