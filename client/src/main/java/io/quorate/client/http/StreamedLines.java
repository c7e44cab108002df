package io.quorate.client.http;

import io.quorate.api.Bytes;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Splits a response body into lines as its bytes arrive, and discards those after the last newline. It stops reading from the
 * connection while {@link #MAX_CHUNKS_AHEAD} chunks are queued.
 */
final class StreamedLines implements BodySubscriber<StreamTransport.OpenResult>, LineStream {
    /** The read-ahead limit. A chunk is the result of one socket read, about 16 KiB. */
    static final int MAX_CHUNKS_AHEAD = 8;

    /** @param end present after the last byte */
    private record Chunk(List<ByteBuffer> buffers, Optional<String> end) {}

    /** Has room for the requested chunks and two ends. */
    private final BlockingQueue<Chunk> chunks = new LinkedBlockingQueue<>(MAX_CHUNKS_AHEAD + 2);

    private final int maxLineBytes;
    private final Deque<ByteBuffer> arrived = new ArrayDeque<>();
    private ByteArrayOutputStream partialLine = new ByteArrayOutputStream();
    private @Nullable Subscription subscription;
    private boolean closed;

    StreamedLines(int maxLineBytes) {
        this.maxLineBytes = maxLineBytes;
    }

    @Override
    public CompletionStage<StreamTransport.OpenResult> getBody() {
        return CompletableFuture.completedFuture(new StreamTransport.OpenResult.Lines(this));
    }

    @Override
    public synchronized void onSubscribe(Subscription given) {
        subscription = given;
        if (closed) {
            given.cancel();
        } else {
            given.request(MAX_CHUNKS_AHEAD);
        }
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        chunks.add(new Chunk(buffers, Optional.empty()));
    }

    @Override
    public void onError(Throwable failure) {
        ended(Optional.ofNullable(failure.getMessage()).orElse("the connection was lost"));
    }

    @Override
    public void onComplete() {
        ended("the response ended");
    }

    private void ended(String detail) {
        chunks.add(new Chunk(List.of(), Optional.of(detail)));
    }

    @Override
    public Line next(long idleTimeoutMillis) throws InterruptedException {
        while (true) {
            for (; !arrived.isEmpty(); arrived.removeFirst()) {
                Optional<Line> line = readLine(arrived.getFirst());
                if (line.isPresent()) {
                    return line.get();
                }
            }
            Chunk chunk = chunks.poll(idleTimeoutMillis, TimeUnit.MILLISECONDS);
            if (chunk == null || chunk.end().isPresent()) {
                return new Line.Ended(
                        chunk == null
                                ? "no data was received for " + idleTimeoutMillis + " ms"
                                : chunk.end().get());
            }
            requestNext();
            arrived.addAll(chunk.buffers());
        }
    }

    private synchronized void requestNext() {
        if (subscription != null && !closed) {
            subscription.request(1);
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
    public synchronized void close() {
        if (!closed) {
            closed = true;
            if (subscription != null) {
                subscription.cancel();
            }
            chunks.clear();
            ended("closed");
        }
    }
}
