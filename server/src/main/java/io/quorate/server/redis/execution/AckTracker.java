package io.quorate.server.redis.execution;

import io.quorate.api.Bytes;
import io.quorate.api.Outcome;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * How many replicas are known to have the writes of one connection. It keeps the last write to each partition: a
 * replica that has that one has all before it. Not thread-safe.
 */
public final class AckTracker {
    /**
     * The last write to a partition.
     *
     * @param key that it changed
     * @param acks replicas that have it on disk, the leader among them
     */
    public record LastWrite(int partition, Bytes key, int acks, int replicas, int quorum) {}

    private final Map<Integer, LastWrite> byPartition = new HashMap<>();

    public void applied(int partition, Bytes key, Outcome.Applied write) {
        byPartition.put(partition, new LastWrite(partition, key, write.acks(), write.replicas(), write.quorum()));
    }

    public Collection<LastWrite> all() {
        return byPartition.values();
    }
}
