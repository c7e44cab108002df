package io.quorate.core.controller.placement;

import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.Now;
import io.quorate.core.controller.liveness.WorkerTracker;
import io.quorate.core.controller.liveness.Workers;
import io.quorate.core.controller.state.ClusterSettings;
import io.quorate.core.controller.state.ClusterState;
import io.quorate.core.controller.state.MetadataBatch;
import io.quorate.core.controller.state.MetadataRecord.SettingsChanged;
import java.util.List;

/**
 * Places the partitions of a new cluster once WORKERS workers (by default REPLICAS) have registered, or at least
 * WRITE_QUORUM have and none has joined for a while. The configurations grow to REPLICAS as workers join.
 */
public final class InitialPlacement {
    /** How long to wait for more workers before starting with fewer than expected. */
    private static final long JOIN_TIMEOUT_MILLIS = 3_000;

    /** How long to wait for announced loops, which cannot start while some node runs an older release. */
    private static final long LOOP_TIMEOUT_MILLIS = 15_000;

    private final ClusterState state;
    private final Workers workers;
    private final Replacement replacement;
    private final int expectedWorkers;
    private long lastJoinNanos;

    public InitialPlacement(Replacement replacement, int expectedWorkers, Now now) {
        this.state = replacement.state;
        this.workers = replacement.workers;
        this.replacement = replacement;
        this.expectedWorkers = expectedWorkers;
        this.lastJoinNanos = now.monotonicNanos();
    }

    public void joined(Now now) {
        lastJoinNanos = now.monotonicNanos();
    }

    private boolean awaitsLoops(Now now) {
        return !now.hasElapsed(lastJoinNanos, LOOP_TIMEOUT_MILLIS)
                && workers.healthyWorkers().stream()
                        .flatMap(worker -> workers.siblings(worker.id()).stream())
                        .anyMatch(loop -> !workers.is(loop, WorkerTracker::up));
    }

    public void propose(Now now, MetadataBatch batch) {
        if (state.settings().isEmpty() || !state.partitions().isEmpty()) {
            return;
        }
        ClusterSettings settings = state.settings().get();
        int present = workers.healthyProcesses();
        int expected = expectedWorkers > 0 ? expectedWorkers : settings.replicas();
        boolean timedOut = now.hasElapsed(lastJoinNanos, JOIN_TIMEOUT_MILLIS);
        int writeQuorum = settings.effectiveWriteQuorum();
        if (present < writeQuorum || (present < expected && !timedOut) || awaitsLoops(now)) {
            return;
        }
        if (settings.writeQuorum().isEmpty()) {
            batch.add(new SettingsChanged(settings.replicas(), writeQuorum));
        }
        List<List<Member>> members =
                replacement.placement().all(settings.partitions(), Math.min(present, settings.replicas()));
        for (int partition = 0; partition < settings.partitions(); partition++) {
            batch.startFirstTerm(partition, new Configuration(members.get(partition), writeQuorum));
        }
    }
}
