package io.quorate.transfer.redis;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parses RESP2: the replies of a server, and the commands of a replication stream or an append-only file. It throws a
 * {@link ProtocolException} at anything else. Not thread-safe.
 */
public final class RespReader {
    private static final int BUFFER_BYTES = 64 << 10;

    /** Reads as {@link FileChannel#read(ByteBuffer, long)} does, into a buffer with an array. */
    public interface Input {
        int read(ByteBuffer target, long position) throws IOException;
    }

    /** A command needs more memory than it may have. */
    public static final class TooLargeException extends ProtocolException {}

    private final Input input;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).limit(0);
    private long position;
    private long end = Long.MAX_VALUE;

    public RespReader(Input input, long position) {
        this.input = input;
        this.position = position;
    }

    /** Reads a stream once, so it cannot return to an incomplete command. */
    public RespReader(InputStream in) {
        this((target, _) -> in.read(target.array(), target.arrayOffset(), target.capacity()), 0);
    }

    /** The offset after what has been returned. It stays at the start of a command that is incomplete or invalid. */
    public long position() {
        return position;
    }

    /**
     * Returns the next command, if it ends at or before the limit.
     *
     * @param maxBytes limits its memory
     * @param isAnnotated whether lines that begin with {@code #} are skipped
     */
    public Optional<Arguments> command(long limit, long maxBytes, boolean isAnnotated) throws IOException {
        long start = position;
        end = limit;
        try {
            byte type = next();
            for (; isAnnotated && type == '#'; type = next()) {
                while (next() != '\n') {}
                start = position;
            }
            int count = length(type == '*');
            require(count > 0);
            long spareBytes = spare(maxBytes - (long) count * Reply.ELEMENT_BYTES);
            Bytes[] words = new Bytes[count];
            for (int index = 0; index < count; index++) {
                int length = length(next() == '$');
                spareBytes = spare(spareBytes - length);
                words[index] = bulk(length);
            }
            start = position;
            return Optional.of(new Arguments(words));
        } catch (EOFException incomplete) {
            return Optional.empty();
        } finally {
            if (position != start) {
                position = start;
                buffer.limit(0);
            }
        }
    }

    /** Reads a number of items, each of which takes at least a byte. */
    private int length(boolean hasType) throws IOException {
        require(hasType);
        long length = number();
        require(length >= 0 && length <= Integer.MAX_VALUE);
        if (length > end - position) {
            throw new EOFException();
        }
        return (int) length;
    }

    private static long spare(long bytes) throws TooLargeException {
        if (bytes < 0) {
            throw new TooLargeException();
        }
        return bytes;
    }

    /** Returns the next reply. A null array is {@link Reply#NULL} too. */
    public Reply reply() throws IOException {
        return reply(0);
    }

    private Reply reply(int depth) throws IOException {
        byte type = next();
        if (type == '+' || type == '-') {
            return type == '+' ? new Reply.Simple(line()) : new Reply.ErrorReply(line());
        }
        require((type == ':' || type == '$' || type == '*') && depth <= Reply.MAX_DEPTH);
        long number = number();
        if (type == ':' || number < 0) {
            return type == ':' ? new Reply.Int(number) : Reply.NULL;
        }
        require(number <= Integer.MAX_VALUE);
        if (type == '$') {
            return new Reply.Bulk(bulk((int) number));
        }
        List<Reply> items = new ArrayList<>();
        while (items.size() < number) {
            items.add(reply(depth + 1));
        }
        return new Reply.Array(items);
    }

    private Bytes bulk(int length) throws IOException {
        byte[] content = new byte[length];
        for (int done = 0; done < length; ) {
            done += read(content, done, length - done);
        }
        require(next() == '\r');
        require(next() == '\n');
        return Bytes.wrap(content);
    }

    /** Reads the rest of a line as an integer. */
    public long number() throws IOException {
        byte digit = next();
        boolean isNegative = digit == '-';
        long negated = 0;
        digit = isNegative ? next() : digit;
        do {
            require(digit >= '0' && digit <= '9' && negated >= (Long.MIN_VALUE + digit - '0') / 10);
            negated = 10 * negated - (digit - '0');
            digit = next();
        } while (digit != '\r');
        require(next() == '\n' && (isNegative || negated > Long.MIN_VALUE));
        return isNegative ? negated : -negated;
    }

    /** Reads the rest of a line as text. */
    public String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (byte next = next(); next != '\n'; next = next()) {
            require(line.size() < Limits.MAX_VALUE_BYTES);
            line.write(next);
        }
        return line.toString(StandardCharsets.UTF_8).stripTrailing();
    }

    /** Reads at least one raw byte, and returns their number. */
    public int read(byte[] target, int offset, int length) throws IOException {
        fill();
        int count = Math.min(length, buffer.remaining());
        buffer.get(target, offset, count);
        position += count;
        return count;
    }

    public byte next() throws IOException {
        fill();
        position++;
        return buffer.get();
    }

    private void fill() throws IOException {
        if (position < end && !buffer.hasRemaining()) {
            int count = 0;
            try {
                count = input.read(buffer.clear(), position);
            } finally {
                buffer.position(0).limit(Math.max(0, count));
            }
        }
        if (position >= end || !buffer.hasRemaining()) {
            throw new EOFException("Unexpected end of stream");
        }
    }

    private static void require(boolean isValid) throws ProtocolException {
        if (!isValid) {
            throw new ProtocolException("the data is not in the Redis protocol");
        }
    }
}
