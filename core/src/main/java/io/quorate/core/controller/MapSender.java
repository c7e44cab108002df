package io.quorate.core.controller;

import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.liveness.Link;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Broadcasts the partition map when it changes, at a rate limited by its size. */
final class MapSender {
    /** The minimum interval between broadcasts; it grows by 1 ms per {@link #PARTITIONS_PER_MAP_MILLI}. */
    private static final long MIN_INTERVAL_MILLIS = 5;

    private static final int PARTITIONS_PER_MAP_MILLI = 64;

    private final ClusterState state;
    private final Workers workers;
    private final MapCache cache;
    private long sentVersion;
    private boolean sentRegions;
    private Optional<Long> sentNanos = Optional.empty();

    MapSender(ClusterState state, Workers workers, MapCache cache) {
        this.state = state;
        this.workers = workers;
        this.cache = cache;
        this.sentVersion = state.mapVersion();
    }

    void send(Now now, Consumer<ControllerEffect> effects) {
        if (isQuiescent() || !intervalElapsed(now)) {
            return;
        }
        sentRegions = !cache.map().regions().isEmpty();
        sentVersion = state.mapVersion();
        sentNanos = Optional.of(now.monotonicNanos());
        List<String> receivers = new ArrayList<>();
        for (WorkerTracker tracker : workers.all()) {
            if (tracker.link == Link.CONNECTED) {
                tracker.mapSent(sentVersion, now);
                receivers.add(tracker.id);
            }
        }
        effects.accept(new ControllerEffect.SendMap(receivers, cache.map()));
    }

    /** Regions appear when the feature level rises, which does not change the map version. */
    boolean isQuiescent() {
        return sentVersion == state.mapVersion()
                && (sentRegions || cache.map().regions().isEmpty());
    }

    /** Returns the map if the worker's is outdated and none is in flight. */
    Optional<ClusterMap> mapIfOutdated(WorkerTracker tracker, Now now) {
        if (!tracker.needsMap(state.mapVersion(), now)) {
            return Optional.empty();
        }
        tracker.mapSent(state.mapVersion(), now);
        return Optional.of(cache.map());
    }

    private boolean intervalElapsed(Now now) {
        long pause = MIN_INTERVAL_MILLIS + state.partitions().size() / PARTITIONS_PER_MAP_MILLI;
        return sentNanos.map(then -> now.hasElapsed(then, pause)).orElse(true);
    }
}
