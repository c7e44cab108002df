package io.quorate.server.redis.execution;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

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

    public Collection<LastWrite> all() {
        return byPartition.values();
    }
}
