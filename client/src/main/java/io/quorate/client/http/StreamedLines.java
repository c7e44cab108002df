package io.quorate.client.http;

import io.quorate.api.Bytes;
import io.quorate.client.http.StreamedBody.Chunk;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Splits a body into lines as its bytes arrive. Bytes after the last newline are discarded. */
final class StreamedLines implements LineStream {
    private final StreamedBody body;
    private final int maxLineBytes;
    private final Deque<ByteBuffer> arrived = new ArrayDeque<>();
    private ByteArrayOutputStream partialLine = new ByteArrayOutputStream();

    StreamedLines(StreamedBody body, int maxLineBytes) {
        this.body = body;
        this.maxLineBytes = maxLineBytes;
    }

    @Override
    public Line next(long idleTimeoutMillis) throws InterruptedException {
        while (true) {
            while (!arrived.isEmpty()) {
                Optional<Line> line = readLine(arrived.getFirst());
                if (line.isPresent()) {
                    return line.get();
                }
                arrived.removeFirst();
            }
            Chunk chunk = body.next(idleTimeoutMillis);
            if (chunk instanceof Chunk.End end) {
                return new Line.Ended(end.detail());
            }
            arrived.addAll(((Chunk.Data) chunk).buffers());
        }
    }

    /** Returns the line that ends in this buffer, or consumes the whole buffer and returns empty. */
    private Optional<Line> readLine(ByteBuffer buffer) {
        int length = toLineEnd(buffer);
        boolean isComplete = length < buffer.remaining();
        if (length > maxLineBytes - partialLine.size()) {
            return Optional.of(new Line.TooLong(maxLineBytes));
        }
        byte[] part = new byte[length];
        buffer.get(part);
        partialLine.writeBytes(part);
        if (!isComplete) {
            return Optional.empty();
        }
        buffer.get();
        Bytes line = Bytes.wrap(partialLine.toByteArray());
        partialLine = new ByteArrayOutputStream();
        return Optional.of(new Line.Complete(line));
    }

    private static int toLineEnd(ByteBuffer buffer) {
        int length = 0;
        while (length < buffer.remaining() && buffer.get(buffer.position() + length) != '\n') {
            length++;
        }
        return length;
    }

    @Override
    public void close() {
        body.close();
    }
}
