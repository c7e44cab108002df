package io.quorate.storage.log;

import io.quorate.storage.log.block.BlockBuffer;
import io.quorate.storage.log.block.BlockFormatV1;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Buffers records into blocks for group commit: the appender fills one buffer while the writers write others.
 *
 * <p>Thread-safe. The lock is held for at most one record copy.
 */
final class PendingRecords {
    private static final int SPARE_BUFFERS = SyncDepth.MAX_DEPTH;

    private final LogSettings settings;
    private final Runnable wakeWriter;
    private final ArrayDeque<BlockBuffer> full = new ArrayDeque<>();
    private final ArrayDeque<BlockBuffer> spare = new ArrayDeque<>();
    private final AtomicLong pendingBytes = new AtomicLong();
    private BlockBuffer filling;
    private long nextSequence;
    private boolean writerIdle;
    private boolean isFillingAwaited;
    private int blocksInFlight;
    private @Nullable String rejection;

    PendingRecords(LogSettings settings, long nextSequence, Runnable wakeWriter) {
        this.settings = settings;
        this.nextSequence = nextSequence;
        this.wakeWriter = wakeWriter;
        filling = new BlockBuffer(settings.blockBytes());
        filling.reset(nextSequence);
    }

    /** Buffers a record and returns its sequence number. */
    synchronized long append(ByteBuffer record) {
        if (!record.hasRemaining() || record.remaining() > settings.maxRecordBytes()) {
            throw new IllegalArgumentException(
                    "Record has " + record.remaining() + " bytes, must be 1 to " + settings.maxRecordBytes());
        }
        if (rejection != null) {
            throw new IllegalStateException(rejection);
        }
        if (!filling.fits(record.remaining())) {
            rotate(record.remaining());
        }
        filling.add(record);
        pendingBytes.addAndGet(BlockFormatV1.FRAME_BYTES + record.remaining());
        return nextSequence++;
    }

    /** Wakes a writer if one has room for a block and one is due. */
    void wakeWriterIfIdle(boolean isAwaited) {
        synchronized (this) {
            isFillingAwaited |= isAwaited && !filling.isEmpty();
            if (!writerIdle || (full.isEmpty() && !isFillingDue())) {
                return;
            }
            writerIdle = false;
        }
        wakeWriter.run();
    }

    /**
     * Returns the next block to write, or null.
     *
     * @param hasRoomForMore whether another writer can take the block after it
     */
    synchronized @Nullable BlockBuffer poll(boolean hasRoomForMore) {
        BlockBuffer next = full.poll();
        if (next == null && isFillingDue()) {
            next = filling;
            isFillingAwaited = false;
            filling = emptyBuffer(settings.blockBytes());
        }
        writerIdle = next == null || hasRoomForMore;
        blocksInFlight += next == null ? 0 : 1;
        return next;
    }

    private boolean isFillingDue() {
        return !filling.isEmpty() && (isFillingAwaited || blocksInFlight == 0);
    }

    /** Returns a buffer to the pool once its block is durable. */
    synchronized void written(BlockBuffer buffer) {
        blocksInFlight--;
        pendingBytes.addAndGet(-buffer.payloadBytes());
        recycle(buffer);
    }

    /** Makes all further appends fail with this message. The first message wins. */
    synchronized void rejectAppends(String message) {
        rejection = rejection == null ? message : rejection;
    }

    boolean hasCapacity() {
        return pendingBytes.get() <= settings.maxPendingBytes();
    }

    long pendingBytes() {
        return pendingBytes.get();
    }

    private void rotate(int recordBytes) {
        if (filling.isEmpty()) {
            recycle(filling);
        } else {
            full.add(filling);
        }
        filling = emptyBuffer(Math.max(settings.blockBytes(), BlockFormatV1.blockBytesFor(recordBytes)));
    }

    private BlockBuffer emptyBuffer(int capacityBytes) {
        BlockBuffer pooled = capacityBytes == settings.blockBytes() ? spare.poll() : null;
        BlockBuffer buffer = pooled == null ? new BlockBuffer(capacityBytes) : pooled;
        buffer.reset(nextSequence);
        return buffer;
    }

    private void recycle(BlockBuffer buffer) {
        if (buffer.capacityBytes() == settings.blockBytes() && spare.size() < SPARE_BUFFERS) {
            spare.add(buffer);
        }
    }
}
