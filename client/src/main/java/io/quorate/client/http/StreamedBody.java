package io.quorate.client.http;

import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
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
 * Passes a response body to a reader in chunks. It stops reading from the connection while {@link #MAX_CHUNKS_AHEAD}
 * chunks are queued.
 */
final class StreamedBody implements BodySubscriber<StreamedBody>, AutoCloseable {
    /** The read-ahead limit. A chunk is the result of one socket read, about 16 KiB. */
    static final int MAX_CHUNKS_AHEAD = 8;

    sealed interface Chunk {
        record Data(List<ByteBuffer> buffers) implements Chunk {}

        /** The end of the body. */
        record End(String detail) implements Chunk {}
    }

    /** Has room for the requested chunks and two end markers. */
    private final BlockingQueue<Chunk> chunks = new LinkedBlockingQueue<>(MAX_CHUNKS_AHEAD + 2);

    private @Nullable Subscription subscription;
    private boolean closed;

    @Override
    public CompletionStage<StreamedBody> getBody() {
        return CompletableFuture.completedFuture(this);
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
        chunks.add(new Chunk.Data(buffers));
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
        chunks.add(new Chunk.End(detail));
    }

    /** Returns the next chunk, or an end after the timeout. */
    Chunk next(long timeoutMillis) throws InterruptedException {
        Chunk chunk = chunks.poll(timeoutMillis, TimeUnit.MILLISECONDS);
        if (chunk instanceof Chunk.Data) {
            requestNext();
        }
        return chunk != null ? chunk : new Chunk.End("no data was received for " + timeoutMillis + " ms");
    }

    private synchronized void requestNext() {
        if (subscription != null && !closed) {
            subscription.request(1);
        }
    }

    /** Closes the connection. */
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
