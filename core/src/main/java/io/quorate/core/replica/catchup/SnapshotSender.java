package io.quorate.core.replica.catchup;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.Now;
import io.quorate.core.message.Replication;
import io.quorate.core.pacing.BackgroundJob;
import io.quorate.core.port.ReplicaMeta;
import io.quorate.core.replica.context.Effect;
import io.quorate.core.replica.context.WorkerContext;
import io.quorate.core.replica.state.Replica;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends a leader's applied state to one peer, one chunk at a time. Each chunk is resent until it is acknowledged.
 *
 * <p>A transfer that only moves a replica pauses after each chunk, so that it leaves the CPU to clients. The pause is a
 * multiple of the time that the chunk took, which grows with the load of both workers.
 */
public final class SnapshotSender {
    /** Limits the pauses to a second per megabyte. */
    private static final long MAX_PAUSE_NANOS_PER_BYTE = 1_000;

    /** A member that has been silent for longer has failed, or the partition has no clients. */
    private static final long RECENT_NANOS = 2_000 * Now.NANOS_PER_MILLI;

    /** The controller cancels a move whose percentage does not change for a minute, so pauses end well before. */
    private static final long MAX_NANOS_PER_PERCENT = 15_000 * Now.NANOS_PER_MILLI;

    /** Pauses end when new entries fill this fraction (1/n) of the pin, whose overflow would abort the transfer. */
    private static final int PIN_DIVISOR = 8;

    /** Leaves time to resend a lost chunk before the transfer is aborted. */
    private static final long MAX_TIMEOUT_NANOS = 10_000 * Now.NANOS_PER_MILLI;

    private final Replica replica;
    private final WorkerContext context;
    private final Progress progress;
    final long transfer;
    private final ReplicaMeta state;
    final boolean forced;
    private Replication.@Nullable SnapshotChunk current;
    /** Whether the next chunk is being read, or will be after a pause. Guards against duplicate acknowledgements. */
    private boolean reading;

    /** When the read of the latest chunk began, or will begin if the transfer is paused. */
    private long readNanos;

    /** How long the previous chunk took from its read to its acknowledgement. */
    private long chunkNanos;

    private boolean paused;
    private long sentBytes;
    private long totalBytes;
    private long percentChangedNanos;

    SnapshotSender(Replica replica, WorkerContext context, Progress progress, boolean forced) {
        this.replica = replica;
        this.context = context;
        this.progress = progress;
        this.forced = forced;
        this.transfer = context.nextTransfer();
        this.state = replica.meta();
    }

    /**
     * Whether a log acknowledgement completes the transfer. A peer under repair also acknowledges its old log, so all
     * chunks must have been sent first.
     */
    boolean isEndedBy(long acknowledgedIndex) {
        boolean allSent = current != null && current.last();
        return acknowledgedIndex >= state.applied().index() && (allSent || !forced);
    }

    void open() {
        readNanos = context.nanos();
        replica.flush();
        replica.store.submit(new Effect.OpenSnapshot(replica.partition, transfer));
    }

    void chunkRead(Bytes chunk, boolean last, long estimatedBytes) {
        reading = false;
        int sequence = current == null ? 0 : current.sequence() + 1;
        int percent = percent();
        sentBytes += chunk.length();
        totalBytes = Math.max(totalBytes, estimatedBytes);
        if (sentBytes > totalBytes) {
            // Compression and blob files can make the estimate far too low.
            totalBytes = last ? sentBytes : 2 * sentBytes;
        }
        if (sequence == 0 || percent != percent()) {
            percentChangedNanos = context.nanos();
        }
        current = new Replication.SnapshotChunk(
                replica.partition,
                replica.term(),
                context.self,
                transfer,
                state.applied(),
                state.logTimeMillis(),
                state.clockOffset(),
                state.idempotencyRecords(),
                sequence,
                last,
                forced,
                chunk);
        resend();
    }

    void resend() {
        if (current != null && !paused) {
            progress.sent(context.nanos());
            context.emit(new Effect.SendRequest(progress.member.worker(), current));
        }
    }

    /** Adapts to a slow link, on which each duplicate would delay the next chunk further. */
    long timeoutNanos() {
        return Math.min(2 * chunkNanos, MAX_TIMEOUT_NANOS);
    }

    /** Reads the next chunk once the current one is acknowledged. */
    void acknowledged(int sequence, List<Progress> members) {
        if (current != null && sequence == current.sequence() && !current.last() && !reading) {
            reading = true;
            paused = true;
            chunkNanos = context.nanos() - readNanos;
            long pauseNanos = Math.min(
                    BackgroundJob.MOVE.pauseNanos(context.pressure(), chunkNanos),
                    MAX_PAUSE_NANOS_PER_BYTE * current.data().length());
            readNanos = context.nanos() + (mayPause(members) ? pauseNanos : 0);
            tick();
        }
    }

    /** A copy that replaces a failed replica or adds one never pauses: until it ends, fewer failures lose data. */
    private boolean mayPause(List<Progress> members) {
        Retention.Pin pin = progress.pin;
        // What the pin may borrow counts only as the transfer advances, which spreads the pauses over all of it.
        long earnedBytes = Math.min(totalBytes, context.settings.spareBytes()) * percent() / 100;
        return progress.learner
                && members.size() + 1 >= context.map().replicas()
                && pin != null
                && replica.log.bytesAfter(pin.after()) < (pin.bytes() + earnedBytes) / PIN_DIVISOR
                && context.nanos() - percentChangedNanos < MAX_NANOS_PER_PERCENT
                && !members.isEmpty()
                && members.stream()
                        .allMatch(member -> member.match >= 0
                                && !member.diskReplaced
                                && member.nanosSinceReply(context.nanos()) < RECENT_NANOS);
    }

    /** Ends a pause that is over. */
    void tick() {
        if (paused && readNanos > context.nanos()) {
            context.wakeBy(readNanos);
        } else if (paused) {
            paused = false;
            readNanos = context.nanos();
            progress.sent(context.nanos());
            replica.store.submit(new Effect.ReadChunk(replica.partition, transfer));
        }
    }

    void close() {
        replica.store.submit(new Effect.CloseSnapshot(replica.partition, transfer));
    }

    /** Returns the estimated size, which is at least what has been sent. */
    long totalBytes() {
        return totalBytes;
    }

    int percent() {
        return totalBytes <= 0 ? 0 : (int) Math.min(99, sentBytes * 100 / totalBytes);
    }
}
