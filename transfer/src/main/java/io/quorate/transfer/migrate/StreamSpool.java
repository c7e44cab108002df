package io.quorate.transfer.migrate;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.redis.Arguments;
import io.quorate.platform.files.Directories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/**
 * The replication stream of one shard, as it was received, in files that are named after their first offset. One thread
 * appends, and another reads.
 */
final class StreamSpool implements AutoCloseable {
    static final int SEGMENT_BYTES = 64 << 20;

    private static final int BUFFER_BYTES = 64 << 10;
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
        try (Stream<Path> files = Files.list(directory)) {
            files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(SUFFIX))
                    .forEach(name -> segments.add(Long.valueOf(name.replace(SUFFIX, ""))));
        }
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

    /** Parses the commands from an offset on. */
    final class Reader {
        private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).limit(0);
        private long offset;

        Reader(long offset) {
            this.offset = offset;
        }

        long offset() {
            return offset;
        }

        /** Returns the next command, if it ends at or before the limit. */
        Optional<Arguments> next(long limit) throws IOException {
            long start = offset;
            long count = header('*', limit);
            List<Bytes> words = new ArrayList<>();
            while (words.size() < count) {
                long length = header('$', limit);
                if (length < 0 || offset + length + 2 > limit) {
                    break;
                }
                byte[] word = new byte[(int) length];
                for (int at = 0; at < word.length; at++) {
                    word[at] = read();
                }
                require(read() == '\r');
                require(read() == '\n');
                words.add(Bytes.wrap(word));
            }
            require(count != 0);
            if (words.size() == count) {
                return Optional.of(new Arguments(words));
            }
            offset = start;
            buffer.limit(0);
            return Optional.empty();
        }

        /** Returns the number on a line; -1 if the line is incomplete. */
        private long header(char type, long limit) throws IOException {
            require(offset >= limit || read() == type);
            for (long number = 0; offset + 2 <= limit; ) {
                byte next = read();
                if (next == '\r') {
                    require(read() == '\n');
                    return number;
                }
                number = 10 * number + next - '0';
                require(next >= '0' && next <= '9' && number <= Limits.MAX_STRING_BYTES);
            }
            return -1;
        }

        private byte read() throws IOException {
            if (!buffer.hasRemaining()) {
                require(segments.first() <= offset);
                long start = segments.headSet(offset, true).last();
                try (FileChannel file = FileChannel.open(directory.resolve(start + SUFFIX))) {
                    require(file.read(buffer.clear(), offset - start) > 0);
                }
                buffer.flip();
            }
            offset++;
            return buffer.get();
        }

        private void require(boolean isValid) throws IOException {
            if (!isValid) {
                throw new IOException("the replication stream is malformed at offset " + offset + "; add --resync");
            }
        }
    }
}
