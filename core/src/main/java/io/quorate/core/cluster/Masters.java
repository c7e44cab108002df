package io.quorate.core.cluster;

import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/** Chooses the worker process to which Sentinel and cluster clients are sent for each partition. */
public final class Masters {
    private Masters() {}

    /**
     * Returns the masters by partition: its leader if that is a candidate, or else the master of a following partition.
     *
     * @param candidates the processes that have the clients' port
     * @param previous empty, or the last result. A partition without a leader keeps its master, so that an election moves clients
     *     at most once.
     */
    public static List<ProcessId> choose(ClusterMap map, SequencedSet<ProcessId> candidates, List<ProcessId> previous) {
        if (candidates.isEmpty()) {
            return List.of();
        }
        ProcessId[] masters = new ProcessId[map.partitions()];
        ProcessId following = candidates.getFirst();
        // The second pass carries the first master around to the last partitions.
        for (int step = 2 * masters.length - 1; step >= 0; step--) {
            int partition = step % masters.length;
            following = leader(map, partition)
                    .or(() -> previous.isEmpty() ? Optional.empty() : Optional.of(previous.get(partition)))
                    .filter(candidates::contains)
                    .orElse(following);
            masters[partition] = following;
        }
        return List.of(masters);
    }

    /** Returns the worker process that leads a partition. */
    public static Optional<ProcessId> leader(ClusterMap map, int partition) {
        return map.route(partition).flatMap(PartitionRoute::leader).map(Member::process);
    }
}
