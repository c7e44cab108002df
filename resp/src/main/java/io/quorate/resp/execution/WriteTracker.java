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
    /** By partition, the term of the first write that was acknowledged before its sync, until a commit confirms it. */
    private final Map<Integer, Long> relaxedTerms = new HashMap<>();

    private Optional<Publication.Predecessor> lastPublished = Optional.empty();
    private boolean hasWritten;
    private boolean mayHaveLost;

    /** Returns whether a write has been tracked since the last call, or a relaxed one is still unconfirmed. */
    public boolean takeHasWritten() {
        boolean result = hasWritten || mayHaveLost || !relaxedTerms.isEmpty();
        hasWritten = false;
        return result;
    }

    /**
     * Whether a power failure may have lost a relaxed write, because its leader was replaced. That holds until the
     * connection has been told so, and writes again.
     */
    public boolean mayHaveLost() {
        return mayHaveLost;
    }

    public void applied(int partition, Outcome.Applied write) {
        byPartition.put(partition, new LastWrite(partition, write.acks(), write.replicas(), write.quorum()));
        Long term = relaxedTerms.remove(partition);
        mayHaveLost |= term != null && term != write.revision().term();
    }

    void track(int partition, RedisOutcome outcome, ClusterMap map) {
        if (outcome instanceof RedisOutcome.Done done) {
            if (done.acks() > 0) {
                if (done.relaxedTerm() != 0) {
                    relaxedTerms.putIfAbsent(partition, done.relaxedTerm());
                }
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

    public void applied(int partition, int reportedAcks, ClusterMap map) {
        int acks = relaxedTerms.containsKey(partition) ? 0 : reportedAcks;
        mayHaveLost &= hasWritten;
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
