package io.quorate.core.replica.catchup;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.message.Replication;
import io.quorate.core.replica.state.Effect;
import io.quorate.core.replica.state.Replica;
import io.quorate.core.replica.state.WorkerContext;
import org.jspecify.annotations.Nullable;

/** Transfers a leader's applied state to one replica, one piece at a time. Each piece is repeated until it is taken. */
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
    /** Whether the next piece is already being read, as a piece may be acknowledged more than once. */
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
     * Whether an acknowledgement ends the transfer. A receiver under repair also acknowledges what it had before, so
     * all pieces have to be sent first.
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

    /** Notes that the receiver took the piece, and reads the next one. */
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
