package io.quorate.client.routing;

import io.quorate.api.Bytes;
import io.quorate.client.http.WireRequest;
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
    private volatile Failure lastFailure = new Failure(0, "", false);

    private record Failure(int count, String detail, boolean mayRecover) {}

    /** @param background runs refreshes of the map */
    public MapRouter(MapSource source, CallTiming timing, Executor background) {
        this.source = source;
        this.timing = timing;
        this.background = background;
    }

    private record InDatabase(MapRouter shared, int database) implements Router {
        @Override
        public Candidates candidates(Bytes key, Deadline deadline) throws InterruptedException {
            return shared.candidates(database, key, deadline);
        }

        @Override
        public OptionalInt partition(Bytes key, Deadline deadline) throws InterruptedException {
            return shared.partition(database, key, deadline);
        }

        @Override
        public void invalidate() {
            shared.invalidate();
        }
    }

    @Override
    public Router in(int database) {
        return new InDatabase(this, database);
    }

    @Override
    public Candidates candidates(Bytes key, Deadline deadline) throws InterruptedException {
        return candidates(WireRequest.DEFAULT_DATABASE, key, deadline);
    }

    private Candidates candidates(int database, Bytes key, Deadline deadline) throws InterruptedException {
        RouteTable table = known;
        if (table == null) {
            return first(database, key, deadline);
        }
        if (timing.nanoTime() - fetchedNanos > MAX_AGE_NANOS) {
            invalidate();
        }
        return table.candidates(database, key);
    }

    @Override
    public OptionalInt partition(Bytes key, Deadline deadline) throws InterruptedException {
        return partition(WireRequest.DEFAULT_DATABASE, key, deadline);
    }

    private OptionalInt partition(int database, Bytes key, Deadline deadline) throws InterruptedException {
        if (known == null) {
            first(database, key, deadline);
        }
        RouteTable table = known;
        return table == null ? OptionalInt.empty() : table.partition(database, key);
    }

    /** Fetches the first map. A thread that waited while another thread's fetch failed does not repeat it. */
    private Candidates first(int database, Bytes key, Deadline deadline) throws InterruptedException {
        Failure before = lastFailure;
        if (!first.tryLock(deadline.remainingMillis(timing.nanoTime()), TimeUnit.MILLISECONDS)) {
            return new Candidates.None("The partition map did not arrive in time.", true);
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
                : table.candidates(database, key);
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
