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

/** Hands the body of an answer over piece by piece, and reads no further while {@link #MAX_CHUNKS_AHEAD} are not taken. */
final class StreamedBody implements BodySubscriber<StreamedBody>, AutoCloseable {
    /** Pieces that are read before they are wanted; each is what one read of the connection gave, some 16 KiB. */
    static final int MAX_CHUNKS_AHEAD = 8;

    /** What reading the body gives next. */
    sealed interface Chunk {
        /** Bytes, as one read of the connection gave them. */
        record Data(List<ByteBuffer> buffers) implements Chunk {}

        /** The end of the body, after which nothing follows. */
        record End(String detail) implements Chunk {}
    }

    /** As many pieces as were asked for, and at most two ends. */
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
        ended("the answer ended");
    }

    private void ended(String detail) {
        chunks.add(new Chunk.End(detail));
    }

    /** The next piece, empty when none came in time; nothing follows an end. */
    Optional<Chunk> next(long timeoutMillis) throws InterruptedException {
        Chunk chunk = chunks.poll(timeoutMillis, TimeUnit.MILLISECONDS);
        if (chunk instanceof Chunk.Data) {
            requestNext();
        }
        return Optional.ofNullable(chunk);
    }

    private synchronized void requestNext() {
        if (subscription != null && !closed) {
            subscription.request(1);
        }
    }

    /** Gives the connection up. */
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
