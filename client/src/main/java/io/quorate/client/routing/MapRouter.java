package io.quorate.client.routing;

import io.quorate.api.Bytes;
import io.quorate.client.routing.MapSource.Fetched;
import io.quorate.client.timing.CallTiming;
import io.quorate.client.timing.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Takes the workers from the map of the cluster. The map is fetched before it is first needed and again, in the background,
 * when it is old or in doubt; until then requests go to any other worker, as all of them take any key.
 */
final class MapRouter implements Router {
    /** A map is fetched again when it is used after this time: the answer to a write does not tell who served it. */
    static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(5);

    private final MapSource source;
    private final CallTiming timing;
    private final Executor background;
    private final RefreshThrottle throttle = new RefreshThrottle();
    private final ReentrantLock first = new ReentrantLock();
    private volatile @Nullable RouteTable known;
    private volatile long fetchedNanos;
    private volatile Failure lastFailure = new Failure(0, "", false);

    private record Failure(int count, String detail, boolean mayRecover) {}

    MapRouter(MapSource source, CallTiming timing, Executor background) {
        this.source = source;
        this.timing = timing;
        this.background = background;
    }

    @Override
    public Candidates candidates(Bytes key, Deadline deadline) throws InterruptedException {
        RouteTable table = known;
        if (table == null) {
            return first(key, deadline);
        }
        if (timing.nanoTime() - fetchedNanos > MAX_AGE_NANOS) {
            invalidate();
        }
        return table.candidates(key);
    }

    @Override
    public OptionalInt partition(Bytes key, Deadline deadline) throws InterruptedException {
        if (known == null) {
            first(key, deadline);
        }
        RouteTable table = known;
        return table == null ? OptionalInt.empty() : table.partition(key);
    }

    /** A thread that waited while another one failed to fetch the map does not try it again. */
    private Candidates first(Bytes key, Deadline deadline) throws InterruptedException {
        Failure before = lastFailure;
        if (!first.tryLock(deadline.remainingMillis(timing.nanoTime()), TimeUnit.MILLISECONDS)) {
            return new Candidates.None("The map of the cluster did not arrive in time.", true);
        }
        try {
            if (known == null && before.count() == lastFailure.count()) {
                install(source.fetch(List.of(), deadline));
            }
        } finally {
            first.unlock();
        }
        RouteTable table = known;
        return table == null
                ? new Candidates.None(NO_MAP + " (" + lastFailure.detail() + ").", lastFailure.mayRecover())
                : table.candidates(key);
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

    /** Keeps what was fetched; answers whether it is newer than what was known. */
    private synchronized boolean install(Fetched fetched) {
        if (fetched instanceof Fetched.Failed failure) {
            lastFailure = new Failure(lastFailure.count() + 1, failure.detail(), failure.mayRecover());
            return false;
        }
        RouteTable table = ((Fetched.Table) fetched).table();
        RouteTable before = known;
        boolean changed = before == null || table.replaces(before);
        if (changed) {
            known = table;
        }
        fetchedNanos = timing.nanoTime();
        return changed;
    }
}
