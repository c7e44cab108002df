package io.quorate.storage.log;

import io.quorate.api.Bytes;
import io.quorate.storage.log.block.BlockFormatV1;
import io.quorate.storage.log.block.BlockHeader;
import io.quorate.storage.log.block.BlockPrefix;
import io.quorate.storage.log.disk.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Copies records into a memory-mapped file that is never synced, so that they survive the process before they are durable
 * (ADR 145).
 *
 * <p>The file has two halves. Each is filled from its start with unpadded blocks of one record, and the appender changes to
 * the other half as soon as all records in that are durable. It therefore reuses the same few pages, which seldom fault.
 *
 * <p>Recovery may lose records, and their sequence numbers are then used again. {@link LogOpener} therefore deletes the file
 * durably before it accepts a new record. Until then every valid block in the file is the record with its number, whichever
 * pages have survived.
 *
 * <p>The maintenance thread creates the file. Everything else is confined to the appender.
 */
final class UnsyncedRecords {
    static final String NAME = "unsynced";

    private final long logId;
    private volatile boolean isWanted;
    private volatile @Nullable ByteBuffer file;

    /** The half that is being filled, 0 or 1, and how many of its bytes are used. */
    private int half;

    private int usedBytes;
    private long lastInOtherHalf;
    private long lastAppended;

    /** The last record that has no copy. */
    private long lastSkipped;

    private long written;

    UnsyncedRecords(long logId, long lastSequence) {
        this.logId = logId;
        lastAppended = lastSequence;
    }

    /** Returns the valid records in the file, if it exists, by sequence number. */
    static Map<Long, Bytes> read(LogFiles files, long logId) throws IOException {
        Map<Long, Bytes> records = new HashMap<>();
        if (files.names().contains(NAME)) {
            ByteBuffer file = files.map(NAME);
            int halfBytes = file.capacity() / 2;
            readHalf(file.slice(0, halfBytes), logId, records);
            readHalf(file.slice(halfBytes, halfBytes), logId, records);
        }
        return records;
    }

    private static void readHalf(ByteBuffer half, long logId, Map<Long, Bytes> records) throws IOException {
        for (int at = 0; at + BlockFormatV1.HEADER_BYTES <= half.capacity(); ) {
            BlockPrefix prefix = BlockPrefix.read(half, at);
            if (prefix != null && prefix.version() != BlockFormatV1.VERSION) {
                throw new IOException(ScanResult.versionMessage(NAME, prefix.version()));
            }
            BlockHeader header = BlockFormatV1.readHeader(half, at);
            if (header == null
                    || header.logId() != logId
                    || header.payloadBytes() > half.capacity() - at - BlockFormatV1.HEADER_BYTES
                    || !BlockFormatV1.payloadIntact(header, half, at)) {
                return;
            }
            BlockFormatV1.readRecords(header, half, at, records::put);
            at += BlockFormatV1.HEADER_BYTES + header.payloadBytes();
        }
    }

    /** Returns whether that is a change. */
    boolean want(boolean wanted) {
        if (wanted == isWanted) {
            return false;
        }
        isWanted = wanted;
        return true;
    }

    boolean lacksFile() {
        return isWanted && file == null;
    }

    void attach(ByteBuffer zeroedFile) {
        file = zeroedFile;
    }

    /** Copies the record, if that is wanted and it fits. */
    void add(long sequence, ByteBuffer record, long durableSequence) {
        ByteBuffer target = file;
        if (!isWanted || target == null || !copy(target, sequence, record, durableSequence)) {
            writtenSequence(durableSequence);
            lastSkipped = sequence;
        }
        lastAppended = sequence;
    }

    private boolean copy(ByteBuffer target, long sequence, ByteBuffer record, long durableSequence) {
        if (lastInOtherHalf <= durableSequence) {
            lastInOtherHalf = lastAppended;
            half = 1 - half;
            usedBytes = 0;
        }
        int halfBytes = target.capacity() / 2;
        int blockBytes = BlockFormatV1.HEADER_BYTES + BlockFormatV1.FRAME_BYTES + record.remaining();
        if (blockBytes > halfBytes - usedBytes) {
            return false;
        }
        BlockFormatV1.writeSingle(logId, sequence, record, target.slice(half * halfBytes + usedBytes, blockBytes));
        usedBytes += blockBytes;
        return true;
    }

    /** The sequence number up to which each record is durable or has a copy. */
    long writtenSequence(long durableSequence) {
        written = lastSkipped <= durableSequence ? lastAppended : Math.max(written, durableSequence);
        return written;
    }
}
