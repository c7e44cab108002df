package io.quorate.core.controller;

import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Now;
import io.quorate.core.cluster.Software;
import io.quorate.core.controller.output.ControllerEffect;
import io.quorate.core.controller.output.ControllerEffect.Log;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.MetadataRecord.LevelRaised;
import io.quorate.core.message.Heartbeat;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Raises the metadata of an old cluster to {@link FeatureLevel#OLDEST_PEER} (ADR 51). Until then the controller
 * accepts no worker and commits nothing else, so no other code meets a lower level, and the old release can still start.
 *
 * <p>The level rises once a worker has asked to be accepted, and no node runs a release that is too old. A silent node
 * delays that by one heartbeat timeout only, because removing it needs a running cluster.
 */
final class LevelMigration {
    static final String PENDING = "The cluster has the data of a release before 0.6.0, and makes no changes until its"
            + " nodes run a later one. Start them; their logs say what the controller is waiting for.";

    private record Report(Software software, long nanos) {}

    private final ClusterState state;
    private final SortedMap<String, Software> controllers;
    private final long timeoutMillis;

    /** The latest heartbeat of each registered worker. */
    private final SortedMap<String, Report> workers = new TreeMap<>();

    /** When the first worker asked to be accepted that is not too old. */
    private OptionalLong askedNanos = OptionalLong.empty();

    /** @param controllers a live view of each controller's release; empty before the first probe */
    LevelMigration(ClusterState state, SortedMap<String, Software> controllers, long timeoutMillis) {
        this.state = state;
        this.controllers = controllers;
        this.timeoutMillis = timeoutMillis;
    }

    boolean isPending() {
        return state.level() < FeatureLevel.OLDEST_PEER && state.cluster().isPresent();
    }

    /**
     * Notes a worker's release, and returns why the worker must retry. Even one that is too old does: a rejection would
     * stop all workers of a cluster in which one controller was upgraded too far.
     */
    String heartbeat(Heartbeat heartbeat, Now now, Consumer<ControllerEffect> effects) {
        Software software = heartbeat.software();
        if (!software.lacksPeerLevel() && askedNanos.isEmpty()) {
            askedNanos = OptionalLong.of(now.monotonicNanos());
        }
        if (state.worker(heartbeat.worker()).isPresent()) {
            Report before = workers.put(heartbeat.worker(), new Report(software, now.monotonicNanos()));
            if (software.lacksPeerLevel()
                    && (before == null || !before.software().equals(software))) {
                effects.accept(new Log(
                        Log.Severity.WARNING, Software.tooOld("worker " + heartbeat.worker(), software.version())));
            }
        }
        return tooOld(now).orElse("the cluster has the data of an older release, and is waiting for its other nodes");
    }

    void propose(Now now, MetadataBatch batch) {
        if (askedNanos.isEmpty() || controllers.isEmpty() || tooOld(now).isPresent()) {
            return;
        }
        boolean allHaveReported = !controllers.containsValue(Software.UNKNOWN)
                && workers.keySet().containsAll(state.workers().keySet());
        if (allHaveReported || now.hasElapsed(askedNanos.getAsLong(), timeoutMillis)) {
            batch.add(new LevelRaised(FeatureLevel.OLDEST_PEER));
        }
    }

    /** Describes a running node that is too old, if there is one. */
    private Optional<String> tooOld(Now now) {
        Map<String, Software> running = new TreeMap<>();
        controllers.forEach((id, software) -> running.put("controller " + id, software));
        workers.forEach((id, report) -> {
            if (!now.hasElapsed(report.nanos(), timeoutMillis)) {
                running.put("worker " + id, report.software());
            }
        });
        return running.entrySet().stream()
                .filter(node -> node.getValue().lacksPeerLevel())
                .map(node -> Software.tooOld(node.getKey(), node.getValue().version()))
                .findFirst();
    }
}
