package io.quorate.resp.execution;

import io.quorate.api.Outcome;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.log.Publication;
import io.quorate.core.redis.RedisOutcome;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks one connection's writes: their acknowledgements for WAIT, and its latest message, which the next one must follow.
 * Only the last write to each partition is needed, because a replica that has it has all earlier ones. Not thread-safe.
 */
public final class WriteTracker {
    /** @param acks the number of replicas that have persisted the write, including the leader */
    public record LastWrite(int partition, int acks, int replicas, int quorum) {}

    private final Map<Integer, LastWrite> byPartition = new HashMap<>();
    private Optional<Publication.Predecessor> lastPublished = Optional.empty();
    private boolean hasWritten;

    /** Returns whether a write has been tracked since the last call. */
    public boolean takeHasWritten() {
        boolean result = hasWritten;
        hasWritten = false;
        return result;
    }

    public void applied(int partition, Outcome.Applied write) {
        byPartition.put(partition, new LastWrite(partition, write.acks(), write.replicas(), write.quorum()));
    }

    void track(int partition, RedisOutcome outcome, ClusterMap map) {
        if (outcome instanceof RedisOutcome.Done done) {
            if (done.acks() > 0) {
                applied(partition, done.acks(), map);
            }
            if (done.publishedIndex() > 0) {
                lastPublished = Optional.of(new Publication.Predecessor(partition, done.publishedIndex()));
            }
        }
    }

    Optional<Publication.Predecessor> lastPublished() {
        return lastPublished;
    }

    public void applied(int partition, int acks, ClusterMap map) {
        hasWritten = true;
        LastWrite last = byPartition.get(partition);
        if (last == null
                || last.acks() != acks
                || last.replicas() != map.replicas()
                || last.quorum() != map.writeQuorum()) {
            byPartition.put(partition, new LastWrite(partition, acks, map.replicas(), map.writeQuorum()));
        }
    }

    public Collection<LastWrite> all() {
        return byPartition.values();
    }
}
