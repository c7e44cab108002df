package io.quorate.resp.execution;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.key.Database;
import io.quorate.core.key.Numbering;
import io.quorate.core.port.WorkerService;
import io.quorate.core.redis.Errors;
import io.quorate.core.redis.RedisBatch;
import io.quorate.redis.delivery.DeliveryCommands;
import io.quorate.redis.delivery.DeliveryTracker;
import io.quorate.redis.delivery.DeliveryTracker.Stall;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the commands of a worker's {@link DeliveryTracker}s, one for each database in REDELIVER. If the cluster has redelivery for all
 * databases, each has a tracker only while the worker's clients use it. Confined to the event loop.
 */
public final class Redelivery {

    public static final long POLL_MILLIS = DeliveryTracker.SWEEP_MILLIS / 4;

    private static final Logger LOG = LoggerFactory.getLogger(Redelivery.class);

    final Resets resets = new Resets();

    private final WorkerService service;
    private final RedisSettings settings;
    private final Map<Database, DeliveryTracker> trackers = new TreeMap<>();

    private final LongSupplier nanos;

    /** The pops that this worker has undone. */
    public final LongAdder redelivered = new LongAdder();

    /** Those whose elements it has moved aside. */
    public final LongAdder undelivered = new LongAdder();

    private long polledMillis;

    /** That with which the databases of REDELIVER have got their trackers. */
    private @Nullable Numbering numbering;

    private Optional<Stall> lastPause = Optional.empty();
    private Runnable whenActive = () -> {};

    public Redelivery(WorkerService service, RedisSettings settings, LongSupplier nanos) {
        this.nanos = nanos;
        this.polledMillis = nowMillis();
        this.service = service;
        this.settings = settings;
    }

    /** Sets what starts the calls of {@link #poll}, which may pause while it is not {@linkplain #isActive active}. */
    public void whenActive(Runnable listener) {
        whenActive = listener;
    }

    public boolean isActive() {
        return !trackers.isEmpty() || !settings.redeliver().isEmpty();
    }

    /** Whether REDELIVER names the database. In release 0.6.0, it had the codes. */
    private boolean isNamed(Database database) {
        return !database.isSharded()
                && (settings.redeliver().contains(database.code())
                        || settings.redeliver().contains(settings.numbering().number(database)));
    }

    /** Notes a command in the database. Returns null if pops from it are final. */
    @Nullable DeliveryTracker tracker(Database database) {
        if (database.isSharded() || !settings.config().get().redeliver()) {
            return isOn() && isNamed(database) ? trackers.computeIfAbsent(database, _ -> newTracker()) : null;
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
        return isActive() && service.map().partitions() > 0 && service.knowsRedisConfig();
    }

    /** Returns the latest period in which this worker was paused. It may last until now. */
    Optional<Stall> pause() {
        long now = nowMillis();
        return now - polledMillis > DeliveryTracker.STALL_MILLIS
                ? Optional.of(new Stall(polledMillis, now))
                : lastPause;
    }

    /** Sends the requests that are due. Must be called at least every {@link #POLL_MILLIS}. */
    public void poll() {
        lastPause = pause();
        long now = nowMillis();
        polledMillis = now;
        resets.poll(now);
        if (isOn()) {
            if (!settings.redeliver().isEmpty() && !settings.numbering().equals(numbering)) {
                numbering = settings.numbering();
                Database.UNSHARDED.stream().filter(this::isNamed).forEach(this::tracker);
            }
            trackers.forEach((database, tracker) -> {
                for (var next = tracker.next(now); next.isPresent(); next = tracker.next(now)) {
                    send(database, tracker, next.get());
                }
            });
        }
    }

    private void send(Database database, DeliveryTracker tracker, DeliveryTracker.Request request) {
        Partitioning partitioning = service.map().partitioning();
        var batch = new RedisBatch(
                database.partition(partitioning),
                partitioning.partitions(),
                database,
                settings.maxValueBytes(),
                true,
                List.of(request.command()));
        service.run(batch, settings.commandTimeoutMillis(), outcome -> {
            long before = tracker.redelivered();
            reportUndelivered(database, tracker.ended(request, outcome, nowMillis()));
            redelivered.add(tracker.redelivered() - before);
            if (tracker.isIdle() && !isNamed(database)) {
                trackers.remove(database, tracker);
            }
            poll();
        });
    }

    private void reportUndelivered(Database database, List<Bytes> keys) {
        undelivered.add(keys.size());
        keys.stream()
                .distinct()
                .forEach(key -> LOG.warn(
                        "Popped elements were put back {} times without reaching a client, and are now in the key '{}' of"
                                + " database {}. Check why the consumers' connections fail, then requeue or delete them.",
                        DeliveryCommands.MAX_RETURNS,
                        Errors.abbreviate(key),
                        settings.numbering().number(database)));
    }

    /** Whether a confirmation has not been committed yet. */
    public boolean isConfirming() {
        return trackers.values().stream().anyMatch(DeliveryTracker::isConfirming);
    }

    long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
    }
}
