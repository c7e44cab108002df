package io.quorate.resp.protocol;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Reply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An incremental decoder for RESP requests, which are either arrays of bulk strings ({@code
 * *2\r\n$3\r\nGET\r\n$1\r\nk\r\n}) or inline commands ({@code GET k\r\n}). Input may be split at any byte. {@link
 * Decoded.Malformed} is permanent. Not thread-safe.
 */
public final class CommandDecoder {
    public sealed interface Decoded {
        /** @param bytes the total size of the name and the arguments */
        record Complete(Arguments command, int bytes) implements Decoded {}

        /** The end of a command that was {@linkplain #skip skipped}. */
        record Skipped() implements Decoded {}

        /**
         * A large argument has arrived. Joining its pieces would delay an event loop, so the caller does that, and passes
         * the result to {@link #joined}.
         */
        record Pieces(List<Bytes> pieces) implements Decoded {}

        /** The rest of a command has not arrived yet. */
        record NeedsMore() implements Decoded {}

        /** The input violates the protocol, or a command is too large. */
        record Malformed(String reason) implements Decoded {}
    }

    /** The memory that an argument takes in addition to its bytes. */
    public static final int ARGUMENT_BYTES = Reply.ELEMENT_BYTES;

    /** As in Redis. */
    private static final int MAX_BULK_BYTES = 512 << 20;

    /** The maximum size of an inline command or a length header. */
    static final int MAX_LINE_BYTES = 64 << 10;

    /** A longer argument is collected in {@link Decoded.Pieces}, and not in a buffer that doubles. */
    private static final int MAX_BUFFERED_BULK_BYTES = 16 << 20;

    private static final Decoded NEEDS_MORE = new Decoded.NeedsMore();
    private static final int MIN_CAPACITY = 1 << 10;
    private static final byte[] NO_BYTES = {};
    private static final int NO_LINE = -1;
    private static final int NO_NUMBER = Integer.MIN_VALUE;
    private static final int MAX_NAME_BYTES = 32;
    private static final int MAX_REUSED_ARGUMENTS = 64;

    private int maxFrameBytes;
    private byte[] buffer = NO_BYTES;
    private boolean isBorrowed;
    private Bytes lastName = Bytes.EMPTY;
    private int start;
    private int end;
    private int scanned;

    private List<Bytes> args = new ArrayList<>();
    private int frameBytes;
    private int argumentsLeft;
    private boolean isSkipping;
    private int bulkBytes = NO_LINE;

    /** What has arrived of a large argument; null for any other. It counts in {@link #frameBytes}, and not in {@link #bulkBytes}. */
    private @Nullable List<Bytes> pieces;

    private boolean isJoining;
    private Optional<Decoded.Malformed> error = Optional.empty();

    public CommandDecoder(int maxFrameBytes) {
        this.maxFrameBytes = maxFrameBytes;
    }

    /** Sets the maximum command size. */
    public void limit(int bytes) {
        maxFrameBytes = bytes;
    }

    /** Adds the start of an array, which the caller must not change before {@link #detach}. */
    public void add(byte[] chunk, int length) {
        if (buffer.length == 0) {
            buffer = chunk;
            end = length;
            isBorrowed = true;
            return;
        }
        detach();
        if (end + length > buffer.length) {
            ensureCapacity(length);
        }
        System.arraycopy(chunk, 0, buffer, end, length);
        end += length;
    }

    /** Copies what has not been decoded out of the caller's array. */
    public void detach() {
        if (isBorrowed) {
            shrink();
        }
    }

    private void shrink() {
        moveTo(start == end ? NO_BYTES : new byte[bulkBytes > end - start ? grownBytes() : end - start]);
    }

    /** An announced length alone takes no memory. */
    private int grownBytes() {
        return bulkBytes > end - start
                ? Math.min(bulkBytes + Math.min(MAX_LINE_BYTES, bulkBytes / 8) + 2, (end - start) * 2)
                : (end - start) * 2;
    }

    private void ensureCapacity(int more) {
        int needed = end - start + more;

        moveTo(needed <= buffer.length ? buffer : new byte[Math.max(needed, grownBytes())]);
    }

    private void moveTo(byte[] target) {
        int buffered = end - start;
        System.arraycopy(buffer, start, target, 0, buffered);
        buffer = target;
        isBorrowed = false;
        scanned -= start;
        start = 0;
        end = buffered;
    }

    /** Returns the memory of the commands that have not been returned yet, without spare capacity. */
    public int bufferedBytes() {
        return end - start + frameBytes + args.size() * ARGUMENT_BYTES;
    }

    /** Returns the memory that the partly received command will take at least. */
    public long announcedBytes() {
        return isSkipping
                ? 0
                : (long) frameBytes + Math.max(0, bulkBytes) + (long) (args.size() + argumentsLeft) * ARGUMENT_BYTES;
    }

    /** Discards the partly received command up to its end. Most clients read no error before they have sent it all. */
    public void skip() {
        isSkipping = true;
        pieces = null;
        args = new ArrayList<>();
        frameBytes = 0;
    }

    public boolean hasPartialCommand() {
        return end > start || argumentsLeft > 0;
    }

    /** Whether decoding waits for {@link #joined}. */
    public boolean isJoining() {
        return isJoining;
    }

    /** Continues after {@link Decoded.Pieces}. */
    public void joined(Bytes argument) {
        args.add(argument);
        isJoining = false;
    }

    public Decoded next() {
        if (error.isPresent()) {
            return error.get();
        }
        Decoded found = find();
        if (found instanceof Decoded.Malformed reason) {
            error = Optional.of(reason);
        }
        // The buffer of a large argument must not outlive it.
        int spareBytes = found instanceof Decoded.NeedsMore ? MIN_CAPACITY : MAX_LINE_BYTES;
        if (start == end || (!isBorrowed && buffer.length > 2 * (end - start) + spareBytes)) {
            shrink();
        }
        return found;
    }

    /** Between two commands, returns the name of the next one. It is empty if that has not arrived, or is an inline command. */
    public Bytes nextName() {
        int limit = Math.min(end, start + 2 * MAX_NAME_BYTES);
        int from = start;
        int lines = 0;
        for (int at = start; at < limit && buffer[start] == '*'; at++) {
            if (buffer[at] == '\n' && ++lines == 3) {
                return Bytes.wrap(Arrays.copyOfRange(buffer, from, Math.max(from, at - 1)));
            }
            from = buffer[at] == '\n' ? at + 1 : from;
        }
        return Bytes.EMPTY;
    }

    /** Between two commands, returns whether the next one has arrived, and is this one in its usual encoding. */
    public boolean isNext(Arguments command) {
        int at = skipHeader(start, '*', command.count());
        for (int index = 0; at != NO_LINE && index < command.count(); index++) {
            Bytes word = command.at(index);
            at = skipHeader(at, '$', word.length());
            boolean isEqual = at != NO_LINE
                    && word.length() + 2 <= end - at
                    && word.equals(Bytes.wrap(buffer, at, word.length()));
            at = isEqual ? at + word.length() + 2 : NO_LINE;
        }
        return at != NO_LINE;
    }

    /** Returns the position after a line with this type and number, or {@link #NO_LINE} if another is there. */
    private int skipHeader(int from, char type, int number) {
        int to = from + 1 + Integer.toString(number).length();
        return to + 2 <= end && buffer[from] == type && buffer[to] == '\r' && number(from + 1, to) == number
                ? to + 2
                : NO_LINE;
    }

    private Decoded find() {
        while (true) {
            boolean isBegun = argumentsLeft > 0;
            Optional<Decoded> found = isBegun ? argument() : begin();
            if (found.isPresent()) {
                return found.get();
            }
            if (isBegun && argumentsLeft == 0) {
                return complete();
            }
        }
    }

    /** Decodes the first line of a command; empty if decoding should continue. */
    private Optional<Decoded> begin() {
        if (start == end) {
            return Optional.of(NEEDS_MORE);
        }
        boolean isMultibulk = buffer[start] == '*';
        int lineEnd = lineEnd();
        if (lineEnd == NO_LINE) {
            return incompleteLine(isMultibulk ? "too big mbulk count string" : "too big inline request");
        }
        int from = start;
        start = lineEnd + 1;
        scanned = start;
        int contentEnd = lineEnd > from && buffer[lineEnd - 1] == '\r' ? lineEnd - 1 : lineEnd;
        return isMultibulk ? multibulk(from + 1, contentEnd) : inline(from, contentEnd);
    }

    private Optional<Decoded> incompleteLine(String tooLong) {
        return Optional.of(end - start > MAX_LINE_BYTES ? protocolError(tooLong) : NEEDS_MORE);
    }

    private Optional<Decoded> multibulk(int from, int to) {
        int count = number(from, to);
        if (count == NO_NUMBER || count > maxFrameBytes / ARGUMENT_BYTES) {
            return Optional.of(protocolError("invalid multibulk length"));
        }
        argumentsLeft = Math.max(0, count);
        return Optional.empty();
    }

    private Optional<Decoded> inline(int from, int to) {
        if (to - from > MAX_LINE_BYTES) {
            return Optional.of(protocolError("too big inline request"));
        }
        Optional<List<Bytes>> split = InlineParser.split(Bytes.copyOf(buffer, from, to - from));
        if (split.isEmpty()) {
            return Optional.of(protocolError("unbalanced quotes in request"));
        }
        return split.get().isEmpty()
                ? Optional.empty()
                : Optional.of(new Decoded.Complete(new Arguments(split.get()), to - from));
    }

    /** Decodes the next array element; empty if decoding should continue. */
    private Optional<Decoded> argument() {
        if (pieces != null && bulkBytes == NO_LINE) {
            return endOfPieces();
        }
        if (bulkBytes == NO_LINE) {
            Optional<Decoded> notYet = argumentLength();
            if (notYet.isPresent()) {
                return notYet;
            }
        }
        if (isSkipping || pieces != null) {
            takeAvailable();
        }
        if (end - start < bulkBytes + 2) {
            return Optional.of(NEEDS_MORE);
        }
        int contentEnd = start + bulkBytes;
        if (buffer[contentEnd] != '\r' || buffer[contentEnd + 1] != '\n') {
            return Optional.of(protocolError("an argument does not end where its length says"));
        }
        if (pieces != null) {
            return handOver(pieces);
        }
        boolean keepsBuffer = !isBorrowed && buffer.length - bulkBytes < bulkBytes / 4;
        if (!isSkipping) {
            args.add(keepsBuffer ? Bytes.wrap(buffer, start, bulkBytes) : copyArgument());
        }
        frameBytes += bulkBytes;
        start = contentEnd + 2;
        scanned = start;
        bulkBytes = NO_LINE;
        argumentsLeft--;
        if (keepsBuffer) {
            shrink();
        }
        return Optional.empty();
    }

    /** Moves what has arrived of the argument out of the buffer, unless that would be a small piece. */
    private void takeAvailable() {
        int count = Math.min(end - start, bulkBytes);
        if (pieces != null) {
            if (count == 0 || count < Math.min(bulkBytes, MAX_LINE_BYTES / 2)) {
                return;
            }
            pieces.add(Bytes.copyOf(buffer, start, count));
            frameBytes += count;
        }
        start += count;
        scanned = start;
        bulkBytes -= count;
    }

    private Optional<Decoded> handOver(List<Bytes> complete) {
        start += 2;
        scanned = start;
        bulkBytes = NO_LINE;
        pieces = List.of();
        isJoining = true;
        return Optional.of(new Decoded.Pieces(complete));
    }

    private Optional<Decoded> endOfPieces() {
        if (isJoining) {
            return Optional.of(NEEDS_MORE);
        }
        pieces = null;
        argumentsLeft--;
        return Optional.empty();
    }

    /** Most commands have the name of the previous one. */
    private Bytes copyArgument() {
        if (!args.isEmpty() || bulkBytes > MAX_NAME_BYTES) {
            return Bytes.copyOf(buffer, start, bulkBytes);
        }
        if (!lastName.equalTo(buffer, start, bulkBytes)) {
            lastName = Bytes.copyOf(buffer, start, bulkBytes);
        }
        return lastName;
    }

    private Optional<Decoded> argumentLength() {
        if (start == end) {
            return Optional.of(NEEDS_MORE);
        }
        if (buffer[start] != '$') {
            return Optional.of(protocolError("expected '$', got '" + shown(buffer[start]) + "'"));
        }
        int lineEnd = lineEnd();
        if (lineEnd == NO_LINE) {
            return incompleteLine("too big bulk count string");
        }
        int contentEnd = buffer[lineEnd - 1] == '\r' ? lineEnd - 1 : lineEnd;
        int length = number(start + 1, contentEnd);
        if (length < 0 || length > Math.min(MAX_BULK_BYTES, maxFrameBytes - frameBytes)) {
            return Optional.of(protocolError("invalid bulk length"));
        }
        bulkBytes = length;
        if (length > MAX_BUFFERED_BULK_BYTES && !isSkipping) {
            pieces = new ArrayList<>();
        }
        start = lineEnd + 1;
        scanned = start;
        return Optional.empty();
    }

    private Decoded complete() {
        Decoded complete = isSkipping ? new Decoded.Skipped() : new Decoded.Complete(takeArguments(), frameBytes);
        isSkipping = false;
        frameBytes = 0;
        return complete;
    }

    private Arguments takeArguments() {
        Arguments taken = new Arguments(args.toArray(new Bytes[args.size()]));
        if (args.size() > MAX_REUSED_ARGUMENTS) {
            args = new ArrayList<>();
        }
        args.clear();
        return taken;
    }

    /** Finds the end of the line that starts at {@link #start}, without rescanning any byte. */
    private int lineEnd() {
        for (int at = Math.max(scanned, start); at < end; at++) {
            if (buffer[at] == '\n') {
                return at;
            }
        }
        scanned = end;
        return NO_LINE;
    }

    private int number(int from, int to) {
        int first = from < to && buffer[from] == '-' ? from + 1 : from;
        if (first >= to || to - first > 9) {
            return NO_NUMBER;
        }
        int number = 0;
        for (int at = first; at < to; at++) {
            if (buffer[at] < '0' || buffer[at] > '9') {
                return NO_NUMBER;
            }
            number = number * 10 + (buffer[at] - '0');
        }
        return first > from ? -number : number;
    }

    private static String shown(byte found) {
        return found > ' ' && found < 0x7F ? String.valueOf((char) found) : "?";
    }

    private Decoded protocolError(String reason) {
        start = end;
        args.clear();
        pieces = null;
        frameBytes = 0;
        return new Decoded.Malformed("Protocol error: " + reason);
    }
}
