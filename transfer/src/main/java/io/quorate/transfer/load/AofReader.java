package io.quorate.transfer.load;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import io.quorate.platform.heap.HeapLimits;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the commands in a range of an append-only file, without its annotations. Not thread-safe. */
final class AofReader implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_DIGITS = 18;

    /** The memory of one command: the largest value that the heap allows, and its other arguments. */
    private static final long MAX_COMMAND_BYTES =
            Math.max(HeapLimits.AFFORDABLE_VALUE_BYTES, Runtime.getRuntime().maxMemory() / 8)
                    + 2L * Limits.MAX_VALUE_BYTES;

    private final Path file;
    private final InputStream in;
    private final long end;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int at;
    private int limit;
    private long position;
    private long complete;

    AofReader(Path file, long start, long end) throws IOException {
        this.file = file;
        this.in = Files.newInputStream(file);
        this.end = end;
        this.position = start;
        this.complete = start;
        in.skipNBytes(start);
    }

    /** The end of the last complete command or annotation. */
    long offset() {
        return complete;
    }

    /** Returns empty at the end of the range, or at a command that the range cuts off. */
    Optional<Arguments> next() throws IOException {
        try {
            int first = read();
            for (; first == '#'; first = read()) {
                while (read() != '\n') {}
                complete = position;
            }
            Arguments command = command(first);
            complete = position;
            return Optional.of(command);
        } catch (EOFException cutOff) {
            return Optional.empty();
        }
    }

    private Arguments command(int first) throws IOException {
        require(first == '*');
        long count = number();
        require(count > 0);
        long memoryBytes = admit(0, count, Reply.ELEMENT_BYTES);
        Bytes[] words = new Bytes[(int) count];
        for (int index = 0; index < words.length; index++) {
            require(read() == '$');
            long length = number();
            memoryBytes = admit(memoryBytes, length, 1);
            words[index] = bytes((int) length);
            require(read() == '\r');
            require(read() == '\n');
        }
        return new Arguments(words);
    }

    /** Returns the memory of the command with further items, each of which takes at least a byte of the file. */
    private long admit(long memoryBytes, long items, int itemBytes) throws IOException {
        if (items > end - position) {
            throw new EOFException();
        }
        if (memoryBytes + items * itemBytes > Math.min(MAX_COMMAND_BYTES, Integer.MAX_VALUE)) {
            throw new LoadException(
                    file,
                    "the command at byte " + complete + " needs more than " + MAX_COMMAND_BYTES + " bytes of memory",
                    "raise the heap (QUORATE_JAVA_OPTS=-Xmx), or " + LoadException.REWRITE);
        }
        return memoryBytes + items * itemBytes;
    }

    private long number() throws IOException {
        long number = 0;
        int digits = 0;
        for (int next = read(); next != '\r'; next = read()) {
            require(next >= '0' && next <= '9' && ++digits <= MAX_DIGITS);
            number = 10 * number + next - '0';
        }
        require(digits > 0);
        require(read() == '\n');
        return number;
    }

    private Bytes bytes(int length) throws IOException {
        byte[] word = new byte[length];
        for (int done = 0; done < length; ) {
            fill();
            int part = Math.min(length - done, limit - at);
            System.arraycopy(buffer, at, word, done, part);
            at += part;
            position += part;
            done += part;
        }
        return Bytes.wrap(word);
    }

    private int read() throws IOException {
        fill();
        position++;
        return buffer[at++];
    }

    private void fill() throws IOException {
        if (at == limit) {
            at = 0;
            limit = in.readNBytes(buffer, 0, (int) Math.min(BUFFER_BYTES, end - position));
            if (limit == 0) {
                throw new EOFException();
            }
        }
    }

    private void require(boolean isValid) throws LoadException {
        if (!isValid) {
            throw new LoadException(
                    file,
                    "the command at byte " + complete + " is corrupt",
                    "restore the file, or keep a copy and cut off the rest with 'redis-check-aof --fix'");
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
