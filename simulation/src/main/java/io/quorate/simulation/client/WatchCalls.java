package io.quorate.simulation.client;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Now;
import io.quorate.simulation.check.ReplicaChecks;
import io.quorate.simulation.cluster.SimulatedCluster;
import io.quorate.simulation.cluster.SimulatedWorker;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Runs the watchers. Each polls one worker, and resumes from its position when it reconnects to another. */
final class WatchCalls {
    private static final List<Bytes> PREFIXES = List.of(Bytes.EMPTY, Bytes.utf8("key-"));
    private static final int END_POLLS = 40;
    private static final long END_PAUSE_NANOS = 250 * Now.NANOS_PER_MILLI;

    private final SimulatedCluster cluster;
    private final ReplicaChecks invariants;
    private final List<Watcher> watchers = new ArrayList<>();

    WatchCalls(SimulatedCluster cluster, ReplicaChecks invariants) {
        this.cluster = cluster;
        this.invariants = invariants;
    }

    /** Reconnects the watchers that lost their worker, and a few others at random. */
    void maintain(SimulatedWorker any) {
        while (watchers.size() < PREFIXES.size()) {
            watchers.add(new Watcher(cluster, invariants, PREFIXES.get(watchers.size()), any));
        }
        watchers.forEach(watcher -> watcher.maintain(any));
    }

    /** Checks that, without faults, every watch reaches the current end of the log. */
    void awaitEnd() {
        long[] ends = new long[cluster.topology.partitions()];
        Arrays.setAll(ends, partition -> invariants.committed(partition).last());
        Optional<String> behind = behind(ends);
        for (int attempt = 1; attempt < END_POLLS && behind.isPresent(); attempt++) {
            cluster.time.runFor(END_PAUSE_NANOS);
            watchers.forEach(Watcher::resume);
            behind = behind(ends);
        }
        behind.ifPresent(message -> {
            throw new Violation(Invariant.CALM_SUCCEEDS, message);
        });
    }

    private Optional<String> behind(long[] ends) {
        return watchers.stream()
                .map(watcher -> watcher.behind(ends))
                .flatMap(Optional::stream)
                .findFirst();
    }
}
