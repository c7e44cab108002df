package io.quorate.core.replica.state;

import io.quorate.core.log.LogRecord;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.table.EntrySizes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The core's view of the shared log: it numbers the records, and tracks which are written and which are durable. */
public final class WorkerLog {
    private record PendingRecord(long sequence, long bytes, Replica replica) {}

    private final WorkerContext context;
    private final Deque<PendingRecord> pendingRecords = new ArrayDeque<>();
    /** The replicas with a relaxed database that have records beyond {@link #writtenSequence}. */
    private final Set<Replica> unwritten = new LinkedHashSet<>();

    private long lastSequence;
    private long writtenSequence;
    private long durableSequence;
    private long writtenBytes;
    private long backlogBytes;
    private long installs;
    private boolean isSyncAwaited;

    public WorkerLog(WorkerContext context, long lastSequence) {
        this.context = context;
        this.lastSequence = lastSequence;
        this.durableSequence = lastSequence;
    }

    /** Writes the record, and notifies the replica when it is durable. */
    long persist(LogRecord record, Replica replica) {
        long writtenBefore = writtenBytes;
        long sequence = append(record);
        long bytes = writtenBytes - writtenBefore;
        pendingRecords.addLast(new PendingRecord(sequence, bytes, replica));
        backlogBytes += bytes;
        boolean hasRelaxed = context.hasRelaxed(replica.partition);
        if (hasRelaxed) {
            unwritten.add(replica);
        }
        isSyncAwaited |= !hasRelaxed || !replica.leads(); // only a leader knows what its clients wait for
        return sequence;
    }

    public long persist(LogRecord record) {
        awaitSync();
        return append(record);
    }

    void awaitSync() {
        isSyncAwaited = true;
    }

    public boolean takeSyncAwaited() {
        boolean wasAwaited = isSyncAwaited;
        isSyncAwaited = false;
        return wasAwaited;
    }

    private long append(LogRecord record) {
        lastSequence++;
        writtenBytes += EntrySizes.of(record);
        context.emit(new Effect.Persist(lastSequence, record));
        return lastSequence;
    }

    /** Whether a replica waits to learn that the records up to this one are written. */
    public boolean awaitsWritten(long sequence) {
        return sequence > writtenSequence && !unwritten.isEmpty();
    }

    public void written(long sequence) {
        writtenSequence = Math.max(writtenSequence, sequence);
        List<Replica> toNotify = List.copyOf(unwritten);
        if (writtenSequence == lastSequence) {
            unwritten.clear();
        }
        toNotify.forEach(Replica::written);
    }

    long writtenSequence() {
        return writtenSequence;
    }

    /** Every replica records the new sequence number before any acts on it. */
    public void durable(long sequence) {
        durableSequence = Math.max(durableSequence, sequence);
        List<Replica> toNotify = new ArrayList<>();
        while (!pendingRecords.isEmpty() && pendingRecords.getFirst().sequence() <= sequence) {
            PendingRecord pending = pendingRecords.removeFirst();
            backlogBytes -= pending.bytes();
            if (pending.replica().recordDurable(sequence)) {
                toNotify.add(pending.replica());
            }
        }
        toNotify.forEach(Replica::durable);
    }

    public long lastSequence() {
        return lastSequence;
    }

    public long durableSequence() {
        return durableSequence;
    }

    /** Estimate of the bytes of all records written since the start. */
    public long writtenBytes() {
        return writtenBytes;
    }

    /** Estimate of the bytes of the replicas' records that are not durable yet. */
    public long backlogBytes() {
        return backlogBytes;
    }

    /** Returns the number of snapshot installations started. A checkpoint that overlaps one releases no records. */
    public long installs() {
        return installs;
    }

    void countInstall() {
        installs++;
    }
}
