package io.quorate.core.replica;

import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The replicas that a worker holds, by partition. */
public final class Replicas {
    private final TreeMap<Integer, ReplicaRoles> byPartition = new TreeMap<>();

    /** The same replicas in an array indexed by partition, because every message needs a lookup. */
    private @Nullable ReplicaRoles[] byIndex = {};

    public Optional<ReplicaRoles> find(int partition) {
        return partition < byIndex.length ? Optional.ofNullable(byIndex[partition]) : Optional.empty();
    }

    public Collection<ReplicaRoles> all() {
        return byPartition.values();
    }

    public void add(ReplicaRoles replica) {
        byPartition.put(replica.partition, replica);
        byIndex = Arrays.copyOf(byIndex, Math.max(byIndex.length, replica.partition + 1));
        byIndex[replica.partition] = replica;
    }

    public void remove(int partition) {
        if (byPartition.remove(partition) != null) {
            byIndex[partition] = null;
        }
    }
}
