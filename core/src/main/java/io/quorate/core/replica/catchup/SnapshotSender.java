package io.quorate.core.replica.catchup;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.message.Replication;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
import org.jspecify.annotations.Nullable;

/** Sends a leader's applied state to one peer, one chunk at a time. Each chunk is resent until it is acknowledged. */
public final class SnapshotSender {
    private final Replica replica;
    private final WorkerContext context;
    private final Progress progress;
    private final long transfer;
    private final LogPosition position;
    private final long logTimeMillis;
    private final ClockOffset clockOffset;
    private final int idempotencyRecords;
    private final boolean forced;
    private Replication.@Nullable SnapshotChunk current;
    /** Whether the next chunk is being read. Guards against duplicate acknowledgements. */
    private boolean reading;

    private long sentBytes;
    private long totalBytes;

    SnapshotSender(Replica replica, WorkerContext context, Progress progress, boolean forced) {
        this.replica = replica;
        this.context = context;
        this.progress = progress;
        this.forced = forced;
        this.transfer = context.nextTransfer();
        this.position = replica.table().applied();
        this.logTimeMillis = replica.table().logTimeMillis();
        this.clockOffset = replica.table().clockOffset();
        this.idempotencyRecords = replica.table().idempotencyRecords();
    }

    long transfer() {
        return transfer;
    }

    boolean isForced() {
        return forced;
    }

    /**
     * Whether a log acknowledgement completes the transfer. A peer under repair also acknowledges its old log, so all
     * chunks must have been sent first.
     */
    boolean isEndedBy(long acknowledgedIndex) {
        boolean allSent = current != null && current.last();
        return acknowledgedIndex >= position.index() && (allSent || !forced);
    }

    void open() {
        replica.flush();
        replica.store().submit(new Effect.OpenSnapshot(replica.partition, transfer));
    }

    void chunkRead(Bytes chunk, boolean last, long estimatedBytes) {
        reading = false;
        int sequence = current == null ? 0 : current.sequence() + 1;
        totalBytes = estimatedBytes;
        sentBytes += chunk.length();
        current = new Replication.SnapshotChunk(
                replica.partition,
                replica.term(),
                context.self,
                transfer,
                position,
                logTimeMillis,
                clockOffset,
                idempotencyRecords,
                sequence,
                last,
                forced,
                chunk);
        resend();
    }

    void resend() {
        if (current != null) {
            progress.sent(context.nanos());
            context.emit(new Effect.SendRequest(progress.member.worker(), current));
        }
    }

    /** Reads the next chunk once the current one is acknowledged. */
    void acknowledged(int sequence) {
        if (current != null && sequence == current.sequence() && !current.last() && !reading) {
            reading = true;
            replica.store().submit(new Effect.ReadChunk(replica.partition, transfer));
        }
    }

    void close() {
        replica.store().submit(new Effect.CloseSnapshot(replica.partition, transfer));
    }

    int percent() {
        return totalBytes <= 0 ? 0 : (int) Math.min(99, sentBytes * 100 / totalBytes);
    }
}
