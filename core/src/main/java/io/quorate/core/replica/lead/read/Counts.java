package io.quorate.core.replica.lead.read;

import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.core.cluster.Now;
import io.quorate.core.key.Database;
import io.quorate.core.message.ClientReply;
import io.quorate.core.message.ClientRequest;
import io.quorate.core.message.KeyCounts;
import io.quorate.core.replica.lead.pipeline.LeaderContext;
import io.quorate.core.replica.lock.Claim;
import io.quorate.core.replica.response.Origin;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.table.KeyTable;
import java.util.List;
import java.util.Optional;

/**
 * A leader's key counts (ADR 70): those of the store, corrected by the unflushed keys. They are taken at one applied
 * index, and confirmed by the lease like a read.
 *
 * <p>The correction costs a lookup for each unflushed key. The leader therefore flushes early while keys are being added
 * or removed in bulk, when the memtable would absorb few overwrites anyway.
 */
public final class Counts {
    /** The maximum number of concurrent requests per partition. */
    private static final int MAX_IN_FLIGHT = 64;

    private static final int EARLY_FLUSH_KEYS = 4_096;

    /** How long the memtable may grow after an early flush that mostly overwrote keys. */
    private static final long EARLY_FLUSH_PAUSE_NANOS = 10_000 * Now.NANOS_PER_MILLI;

    /** Counts that hold until an entry is applied or a memtable is frozen. */
    private record Known(long index, long freezes, Optional<List<KeyCounts>> counts) {}

    private final LeaderContext leader;
    private final Replica replica;
    private final Reads reads;

    private Known known = new Known(-1, 0, Optional.empty());
    private int inFlight;
    private long keysAtEarlyFlush;
    private int earlyFlushedKeys;
    private long nextEarlyFlushNanos;

    Counts(LeaderContext leader, Reads reads) {
        this.leader = leader;
        this.replica = leader.replica();
        this.reads = reads;
        this.nextEarlyFlushNanos = leader.worker().nanos();
    }

    public void count(Origin origin, ClientRequest.Count request, long deadlineNanos) {
        var count = new PendingRead<>(leader, origin, request, deadlineNanos, () -> inFlight--);
        if (++inFlight > MAX_IN_FLIGHT) {
            count.reject(Problem.OVERLOADED, "too many counts are in progress in partition " + replica.partition);
            return;
        }
        leader.lease().renew();
        if (request.awaitsLocks()) {
            reads.afterTransactions(Claim.toList(request.database().prefix()), count, () -> read(count));
        } else {
            read(count);
        }
    }

    private void read(PendingRead<ClientRequest.Count> count) {
        KeyTable table = replica.table;
        Revision applied = table.applied().revision();
        long freezes = table.freezes();
        if (leader.term().hasEnded()) {
            count.notLeader();
        } else if (known.index() == applied.index() && known.freezes() == freezes) {
            found(count, known.counts(), applied);
        } else {
            // A flush or a walk changes the sizes without an entry.
            boolean isStable = table.newestUnflushed().isEmpty()
                    && !leader.worker().redis().isCounting(replica.partition);
            replica.storeReads.count(
                    counts -> {
                        if (isStable && counts.isPresent()) {
                            known = new Known(applied.index(), freezes, counts);
                        }
                        found(count, counts, applied);
                    },
                    count::notLeader);
        }
    }

    private void found(PendingRead<ClientRequest.Count> count, Optional<List<KeyCounts>> counts, Revision applied) {
        if (leader.term().hasEnded()) {
            count.notLeader();
            return;
        }
        Database database = count.request.database();
        Optional<List<KeyCounts>> requested = counts.map(all -> all.stream()
                .filter(each -> database.isSharded() || each.database().equals(database))
                .toList());
        count.confirm(() -> count.respond(new ClientReply.Counted(requested, applied)));
    }

    /** Flushes a memtable with many keys, unless the store is still busy with the last one. */
    public void flushEarly() {
        int changed = replica.table.activeKeys();
        if (changed > EARLY_FLUSH_KEYS
                && leader.worker().nanos() - nextEarlyFlushNanos >= 0
                && replica.table.newestUnflushed().isEmpty()) {
            replica.storeReads.countStored(counts -> judgeLastFlush(counts.orElse(List.of()), changed));
            replica.flush();
        }
    }

    /** Pauses if the early flush before this one has changed the number of keys by less than half of its own. */
    private void judgeLastFlush(List<KeyCounts> stored, int changed) {
        long keys = stored.stream().mapToLong(KeyCounts::keys).sum();
        boolean hasOverwritten = Math.abs(keys - keysAtEarlyFlush) < earlyFlushedKeys / 2;
        if (hasOverwritten) {
            nextEarlyFlushNanos = leader.worker().nanos() + EARLY_FLUSH_PAUSE_NANOS;
        }
        earlyFlushedKeys = hasOverwritten ? 0 : changed;
        keysAtEarlyFlush = keys;
    }
}
