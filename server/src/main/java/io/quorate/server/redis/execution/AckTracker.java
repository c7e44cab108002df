package io.quorate.server.redis.execution;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.redis.RunRequest;
import io.quorate.core.redis.command.LeaderCommands;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks the acknowledgements of one connection's writes, for WAIT. Only the last write to each partition is needed,
 * because a replica that has it has all earlier ones. Not thread-safe.
 */
public final class AckTracker {
    /** @param acks the number of replicas that have persisted the write, including the leader */
    public record LastWrite(int partition, Bytes key, int acks, int replicas, int quorum) {}

    private final Map<Integer, LastWrite> byPartition = new HashMap<>();

    public void applied(int partition, Bytes key, Outcome.Applied write) {
        byPartition.put(partition, new LastWrite(partition, key, write.acks(), write.replicas(), write.quorum()));
    }

    /** Records a request's changes, under a key of the partition that the user can read. */
    void applied(RunRequest request, int acks, ClusterMap map) {
        LastWrite last = byPartition.get(request.partition());
        Optional<Bytes> key = last != null
                ? Optional.of(last.key())
                : request.units().stream()
                        .flatMap(unit -> LeaderCommands.storedKeys(unit, request.database()).stream())
                        .findFirst();
        key.ifPresent(found -> byPartition.put(
                request.partition(),
                new LastWrite(request.partition(), found, acks, map.replicas(), map.writeQuorum())));
    }

    public Collection<LastWrite> all() {
        return byPartition.values();
    }
}
