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
 * Which release each process runs. All run the present code; an older release reports a lower level, and must never be
 * given anything above it.
 */
public final class Releases {
    private final int olderLevel;
    private final Set<String> older = new TreeSet<>();

    /** A third of the seeds begin on an older release. */
    Releases(long seed, Stream<String> processes) {
        olderLevel = Math.floorMod(seed / 7, 3 * FeatureLevel.CURRENT);
        processes.filter(_ -> olderLevel < FeatureLevel.CURRENT).forEach(older::add);
    }

    public Software of(String process) {
        return new Software("simulated", older.contains(process) ? olderLevel : FeatureLevel.CURRENT);
    }

    /** The processes that run the older release. */
    public List<String> older() {
        return List.copyOf(older);
    }

    /** Gives a process the present release; answers whether it had the older one. */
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
                    "level %d is written while %s has level %d".formatted(level, process, olderLevel));
        });
    }
}
