package io.quorate.client.routing;

import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Routes by the cluster's partition map. The map is fetched on first use, and refreshed in the background when it is
 * old or invalidated. A stale route costs only an extra hop, because every worker accepts every key.
 */
public final class MapRouter implements Router {
    /** An older map is refreshed on its next use, because write responses do not reveal a leader change. */
    static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(5);

    private final MapSource source;
    private final CallTiming timing;
    private final Executor background;
    private final RefreshThrottle throttle = new RefreshThrottle();
    private final ReentrantLock first = new ReentrantLock();
    private volatile @Nullable RouteTable known;
    private volatile long fetchedNanos;
    private volatile Unavailable lastFailure = new Unavailable(NO_MAP, false);
    private final AtomicInteger failures = new AtomicInteger();

    /** @param background runs refreshes of the map */
    public MapRouter(MapSource source, CallTiming timing, Executor background) {
        this.source = source;
        this.timing = timing;
        this.background = background;
    }

    @Override
    public Routes routes(Deadline deadline) throws InterruptedException {
        RouteTable table = known;
        if (table == null) {
            return first(deadline);
        }
        if (timing.nanoTime() - fetchedNanos > MAX_AGE_NANOS) {
            invalidate();
        }
        return table;
    }

    /** Fetches the first map. A thread that waited while another thread's fetch failed does not repeat it. */
    private Routes first(Deadline deadline) throws InterruptedException {
        int before = failures.get();
        if (!first.tryLock(deadline.remainingMillis(timing.nanoTime()), TimeUnit.MILLISECONDS)) {
            return new Unavailable("The partition map did not arrive in time.", true);
        }
        try {
            if (known == null && before == failures.get()) {
                install(source.fetch(List.of(), deadline));
            }
        } finally {
            first.unlock();
        }
        RouteTable table = known;
        return table == null ? lastFailure : table;
    }

    @Override
    public void invalidate() {
        if (!timing.isClosed() && throttle.tryStart(timing.nanoTime())) {
            background.execute(this::refresh);
        }
    }

    private void refresh() {
        RouteTable before = known;
        boolean changed = false;
        try {
            List<KnownWorker> workers =
                    before == null ? List.of() : List.copyOf(before.workers().values());
            changed = install(source.fetch(workers, Deadline.in(REFRESH_TIMEOUT, timing.nanoTime())));
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            throttle.finished(timing.nanoTime(), changed);
        }
    }

    /** Installs the fetched map, and returns whether it is newer than the current one. */
    private synchronized boolean install(Routes fetched) {
        if (fetched instanceof Unavailable failure) {
            lastFailure = new Unavailable(NO_MAP + " (" + failure.detail() + ").", failure.mayRecover());
            failures.incrementAndGet();
            return false;
        }
        RouteTable table = (RouteTable) fetched;
        RouteTable before = known;
        boolean changed = before == null || table.replaces(before);
        if (changed) {
            known = table;
        }
        fetchedNanos = timing.nanoTime();
        return changed;
    }
}
