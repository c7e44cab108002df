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
    /** The terms of the last writes, by partition, if they were acknowledged before their syncs. */
    private final Map<Integer, Long> relaxedTerms = new HashMap<>();

    private Optional<Publication.Predecessor> lastPublished = Optional.empty();
    private boolean hasWritten;

    /** Returns whether a write has been tracked since the last call. */
    public boolean takeHasWritten() {
        boolean result = hasWritten;
        hasWritten = false;
        return result;
    }

    /** Returns false if a power failure may have lost the last relaxed write, because this one has another leader. */
    public boolean applied(int partition, Outcome.Applied write) {
        byPartition.put(partition, new LastWrite(partition, write.acks(), write.replicas(), write.quorum()));
        Long term = relaxedTerms.remove(partition);
        return term == null || term == write.revision().term();
    }

    void track(int partition, RedisOutcome outcome, ClusterMap map) {
        if (outcome instanceof RedisOutcome.Done done) {
            if (done.acks() > 0) {
                applied(partition, done.relaxedTerm() == 0 ? done.acks() : 0, map);
                if (done.relaxedTerm() != 0) {
                    relaxedTerms.put(partition, done.relaxedTerm());
                } else if (!relaxedTerms.isEmpty()) {
                    relaxedTerms.remove(partition);
                }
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
