package io.quorate.resp.pubsub;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioning;
import io.quorate.core.message.FeedOutcome;
import io.quorate.core.message.FeedRequest;
import io.quorate.resp.peers.Scheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The keys that a worker's clients may have cached, and their invalidation (ADR 63). Confined to the event loop. */
public final class Tracking {
    /** The memory of one client's key, without its bytes. */
    private static final int ITEM_BYTES = 256;

    /** An unused feed is kept this long, so that short connections cannot pile up polls. */
    private static final long LINGER_MILLIS = 10_000;

    private final BiConsumer<FeedRequest, Consumer<FeedOutcome>> leaders;
    private final Scheduler scheduler;
    private final long maxBytes;
    private final Set<Tracker> trackers = new LinkedHashSet<>();

    /** The trackers that may need keys that are not in {@link #readers}: those with prefixes or undeclared reads. */
    private final Set<Tracker> broadcasting = new CopyOnWriteArraySet<>();

    /** By stored key, the oldest first. */
    private final SequencedMap<Bytes, Set<Tracker>> readers = new LinkedHashMap<>();

    private final LongAdder flushes = new LongAdder();
    private @Nullable KeyFeed feed;
    private long bytes;
    private long starts;
    private volatile int clients;

    /** @param maxBytes beyond this, the oldest keys are invalidated */
    public Tracking(BiConsumer<FeedRequest, Consumer<FeedOutcome>> leaders, Scheduler scheduler, long maxBytes) {
        this.leaders = leaders;
        this.scheduler = scheduler;
        this.maxBytes = maxBytes;
    }

    /** Calls back with a tracker that hears of every later change. */
    public void start(Tracker.Mode mode, Tracker.Target target, Partitioning partitioning, Consumer<Tracker> callback) {
        starts++;
        feed = feed == null ? new KeyFeed(leaders, scheduler, partitioning.partitions(), new Invalidation()) : feed;
        feed.whenStarted(() -> {
            Tracker tracker = new Tracker(mode, target, flushes);
            trackers.add(tracker);
            if (mode == Tracker.Mode.BCAST) {
                broadcasting.add(tracker);
            }
            clients = trackers.size();
            callback.accept(tracker);
        });
    }

    public void stop(Tracker tracker) {
        tracker.target = null;
        trackers.remove(tracker);
        broadcasting.remove(tracker);
        clients = trackers.size();
        if (trackers.isEmpty()) {
            forgetAll();
            long startsBefore = starts;
            scheduler.after(LINGER_MILLIS, () -> {
                if (starts == startsBefore && trackers.isEmpty() && feed != null) {
                    feed.close();
                    feed = null;
                }
            });
        }
    }

    /** Remembers the declared reads, before they are sent. */
    public Tracker.Use begin(Tracker tracker) {
        Tracker.Use use = tracker.begin();
        if (use.readsUndeclared() && tracker.target != null) {
            broadcasting.add(tracker);
        }
        for (Bytes key : use.read()) {
            if (tracker.mode != Tracker.Mode.BCAST
                    && readers.computeIfAbsent(key, _ -> new HashSet<>(2)).add(tracker)) {
                bytes += ITEM_BYTES + key.length();
            }
            while (bytes > maxBytes) {
                invalidate(readers.firstEntry().getKey());
            }
        }
        return use;
    }

    /** Writes a reply. A client must not find its own write's old value in its cache, so that does not wait for the feed. */
    public void reply(Tracker.Use use, Runnable write) {
        Tracker tracker = use.tracker();
        for (Bytes key : tracker.hasNoLoop ? List.<Bytes>of() : use.written()) {
            boolean isNamed = readers.getOrDefault(key, Set.of()).contains(tracker);
            if (isNamed) {
                invalidate(key);
            }
            if (broadcasting.contains(tracker)) {
                tracker.changed(key, isNamed);
            }
        }
        write.run();
        tracker.replied(use);
    }

    private void invalidate(Bytes key) {
        Set<Tracker> cached = readers.remove(key);
        if (cached != null) {
            bytes -= (long) cached.size() * (ITEM_BYTES + key.length());
            cached.forEach(tracker -> tracker.invalidate(key));
        }
    }

    private void forgetAll() {
        readers.clear();
        bytes = 0;
    }

    /** Thread-safe. */
    public int clients() {
        return clients;
    }

    /** How often the clients were told to empty their caches. Thread-safe. */
    public long flushes() {
        return flushes.sum();
    }

    public int keys() {
        return readers.size();
    }

    private final class Invalidation implements KeyFeed.Listener {
        @Override
        public void changed(Bytes key) {
            Set<Tracker> named = readers.getOrDefault(key, Set.of());
            invalidate(key);
            broadcasting.forEach(tracker -> tracker.changed(key, named.contains(tracker)));
        }

        /** The keys are named too, because the cache of Lettuce ignores a flush. */
        @Override
        public void missed() {
            flushes.add(trackers.isEmpty() ? 0 : 1);
            Map<Tracker, List<Bytes>> cached = new HashMap<>();
            readers.forEach((key, ofKey) -> ofKey.forEach(tracker ->
                    cached.computeIfAbsent(tracker, _ -> new ArrayList<>()).add(key)));
            forgetAll();
            List.copyOf(trackers).forEach(tracker -> tracker.invalidateAll(cached.getOrDefault(tracker, List.of())));
        }
    }
}
