package io.quorate.transfer.migrate;

import io.quorate.core.redis.Arguments;
import io.quorate.platform.files.Directories;
import io.quorate.platform.files.DurableFiles;
import io.quorate.transfer.redis.RespReader;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The replication stream of one shard, as it was received, in files that are named after their first offset. One thread
 * appends, and another reads.
 */
final class StreamSpool implements AutoCloseable {
    static final int SEGMENT_BYTES = 64 << 20;

    private static final String SUFFIX = ".stream";

    private final Path directory;
    private final int segmentBytes;
    private final NavigableSet<Long> segments = new ConcurrentSkipListSet<>();
    private FileChannel last;
    private volatile long end;

    /** @param start the offset of the first byte, if the spool is new */
    StreamSpool(Path directory, long start, int segmentBytes) throws IOException {
        this.directory = directory;
        this.segmentBytes = segmentBytes;
        DurableFiles.names(directory).stream()
                .filter(name -> name.endsWith(SUFFIX))
                .forEach(name -> segments.add(Long.valueOf(name.replace(SUFFIX, ""))));
        last = open(segments.isEmpty() ? start : segments.last());
        end = segments.last() + last.size();
    }

    private FileChannel open(long start) throws IOException {
        FileChannel file = FileChannel.open(
                directory.resolve(start + SUFFIX), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        Directories.sync(directory);
        segments.add(start);
        return file;
    }

    /** The replication offset after the last byte. */
    long end() {
        return end;
    }

    synchronized void append(byte[] bytes, int length) throws IOException {
        if (end - segments.last() >= segmentBytes) {
            sync();
            last.close();
            last = open(end);
        }
        for (ByteBuffer rest = ByteBuffer.wrap(bytes, 0, length); rest.hasRemaining(); ) {
            last.write(rest);
        }
        end += length;
    }

    /** Returns the offset up to which the stream is durable. */
    synchronized long sync() throws IOException {
        last.force(false);
        return end;
    }

    void discardBefore(long offset) throws IOException {
        while (segments.headSet(offset, true).size() > 1) {
            Files.delete(directory.resolve(segments.removeFirst() + SUFFIX));
        }
    }

    @Override
    public synchronized void close() throws IOException {
        last.close();
    }

    /** Returns a reader for {@link #next} that begins at an offset. */
    RespReader reader(long offset) {
        return new RespReader(
                (target, position) -> {
                    long start = Objects.requireNonNullElse(segments.floor(position), -1L);
                    if (start < 0) {
                        throw new ProtocolException("its file has been deleted");
                    }
                    try (FileChannel file = FileChannel.open(directory.resolve(start + SUFFIX))) {
                        if (file.read(target, position - start) <= 0) {
                            throw new ProtocolException("its file is too short");
                        }
                    }
                    return target.position();
                },
                offset);
    }

    /** Returns the next command, if it ends at or before the limit. */
    static Optional<Arguments> next(RespReader reader, long limit) throws IOException {
        try {
            return reader.command(limit, Long.MAX_VALUE, false);
        } catch (ProtocolException e) {
            throw new IOException(
                    "the replication stream is malformed at offset " + reader.position() + "; add --resync", e);
        }
    }
}
