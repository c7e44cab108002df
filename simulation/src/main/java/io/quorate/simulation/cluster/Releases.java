package io.quorate.simulation.cluster;

import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Software;
import io.quorate.simulation.machine.Invariant;
import io.quorate.simulation.machine.Violation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Tracks which release each node runs. All nodes run the current code, but the previous release reports a lower feature
 * level and must never receive data of a higher level.
 */
public final class Releases {
    private final Set<String> older = new TreeSet<>();

    /** @param processes those that start on the older release */
    Releases(Stream<String> processes) {
        processes.forEach(older::add);
    }

    public Software of(String process) {
        return new Software("simulated", older.contains(process) ? FeatureLevel.OLDEST_PEER : FeatureLevel.CURRENT);
    }

    public List<String> older() {
        return List.copyOf(older);
    }

    /** Upgrades a node, and returns whether it ran the older release. */
    public boolean upgrade(String process) {
        return older.remove(process);
    }

    public void rollBack(String process) {
        older.add(process);
    }

    void checkReadBy(Stream<String> processes, int level) {
        processes.filter(process -> of(process).level() < level).findFirst().ifPresent(process -> {
            throw new Violation(
                    Invariant.EVERY_PROCESS_READS,
                    "feature level %d is written while %s supports only level %d"
                            .formatted(level, process, FeatureLevel.OLDEST_PEER));
        });
    }
}
