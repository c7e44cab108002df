package io.quorate.node.metadata.disk;

import io.quorate.core.Checksums;
import io.quorate.node.metadata.MetadataLogLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Truncates a torn entry that a crash left at the end of the open Ratis segment.
 *
 * <p>Ratis would reject the segment as corrupt, because preallocated zeros follow the partial entry. Each entry is
 * synced before the next is written, so only the last one can be torn, and it was never acknowledged. Any of its
 * sectors may be missing and read as zeros. An invalid entry that has all its sectors, or is followed by others, is
 * corrupt: it may have been acknowledged, so the log is rejected.
 *
 * <p>Ratis entry layout: length (varint), protobuf bytes, CRC32C of both (4 bytes).
 */
public final class TornTail {
    private static final Logger LOG = LoggerFactory.getLogger(TornTail.class);
    private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
    private static final String OPEN_SEGMENT = "log_inprogress_";

    /** The unit that a disk writes atomically. */
    private static final int SECTOR_BYTES = 512;

    /** The longest prefix before an entry's body: two lengths, term, index and three field tags. */
    private static final int MAX_HEAD_BYTES = 5 + 1 + 10 + 1 + 10 + 1 + 5;

    private static final int CHECKSUM_BYTES = 4;

    /** Protobuf field tags. The body is a oneof whose alternatives all have the same wire type. */
    private static final int TERM = 1 << 3;

    private static final int INDEX = 2 << 3;
    private static final int TYPE = 7;
    private static final int BODY_TYPE = 2;

    private TornTail() {}

    /**
     * Checks the open segments under {@code storage}, which need not exist.
     *
     * <p>Also syncs them: Ratis assumes that what it reads is durable, but a killed process may have left unsynced
     * data.
     */
    public static void truncate(Path storage) throws IOException {
        if (!Files.isDirectory(storage)) {
            return;
        }
        for (Path segment : openSegments(storage)) {
            byte[] content = Files.readAllBytes(segment);
            int end = validLength(segment, content);
            try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                if (end < content.length) {
                    LOG.warn("Truncating a torn entry at offset {} of {}; it was never acknowledged", end, segment);
                    file.truncate(end);
                }
                file.force(true);
            }
        }
    }

    private static List<Path> openSegments(Path storage) throws IOException {
        try (Stream<Path> files = Files.walk(storage, 3)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> file.getFileName().toString().startsWith(OPEN_SEGMENT))
                    .toList();
        }
    }

    /** Returns the offset of a torn last entry, or the file length if there is none. */
    static int validLength(Path segment, byte[] file) throws IOException {
        if (file.length < HEADER.length || !Arrays.equals(file, 0, HEADER.length, HEADER, 0, HEADER.length)) {
            return file.length;
        }
        int offset = HEADER.length;
        while (isEntry(file, offset)) {
            offset = declaredEnd(file, offset);
        }
        if (isZero(file, offset, file.length)) {
            return file.length;
        }
        if (!isTorn(file, offset)) {
            throw new IOException("the entry at offset " + offset + " of " + segment + " is corrupt");
        }
        return offset;
    }

    /** Returns the valid entries of a segment, each with its length prefix. */
    public static List<byte[]> entries(Path segment) throws IOException {
        byte[] file = Files.readAllBytes(segment);
        int end = validLength(segment, file);
        List<byte[]> entries = new ArrayList<>();
        for (int offset = HEADER.length; offset < end && isEntry(file, offset); offset = declaredEnd(file, offset)) {
            entries.add(Arrays.copyOfRange(file, offset, declaredEnd(file, offset) - CHECKSUM_BYTES));
        }
        return entries;
    }

    private static boolean isEntry(byte[] file, int offset) {
        int end = declaredEnd(file, offset);
        if (end < 0 || end > file.length) {
            return false;
        }
        int checked = end - CHECKSUM_BYTES;
        return Checksums.crc32c(ByteBuffer.wrap(file, offset, checked - offset))
                == ByteBuffer.wrap(file).getInt(checked);
    }

    /**
     * Returns the offset after the entry, or -1 if no entry starts here. The entry length and the length of the body,
     * which is the last field, must agree.
     */
    private static int declaredEnd(byte[] file, int offset) {
        ByteBuffer head = ByteBuffer.wrap(file, offset, Math.min(MAX_HEAD_BYTES, file.length - offset));
        long length = varint(head);
        long end = head.position() + length;
        long field = varint(head);
        while (field == TERM || field == INDEX) {
            varint(head);
            field = varint(head);
        }
        boolean agree = (field & TYPE) == BODY_TYPE && varint(head) + head.position() == end;
        return agree && length <= MetadataLogLimits.MAX_ENTRY_BYTES ? (int) end + CHECKSUM_BYTES : -1;
    }

    /** Returns 0 if the varint is truncated. */
    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; in.hasRemaining() && shift < Long.SIZE; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        return 0;
    }

    /** Whether the invalid entry is the last one and has a missing sector. */
    private static boolean isTorn(byte[] file, int offset) {
        int end = declaredEnd(file, offset);
        return end < 0
                ? hasMissingSector(file, offset, offset + MAX_HEAD_BYTES) && !containsEntry(file, offset + 1)
                : hasMissingSector(file, offset, end) && isZero(file, end, file.length);
    }

    private static boolean hasMissingSector(byte[] file, int from, int to) {
        int next;
        for (int at = from; at < to; at = next) {
            next = (at / SECTOR_BYTES + 1) * SECTOR_BYTES;
            if (isZero(file, at, next)) {
                return true;
            }
        }
        return to > file.length;
    }

    private static boolean containsEntry(byte[] file, int from) {
        return IntStream.range(from, file.length).anyMatch(offset -> isEntry(file, offset));
    }

    /** Whether a range is all zeros. Bytes beyond the end of the file count as zeros. */
    private static boolean isZero(byte[] file, int from, int to) {
        for (int i = from; i < Math.min(to, file.length); i++) {
            if (file[i] != 0) {
                return false;
            }
        }
        return true;
    }
}
