package io.quorate.client.http;

import io.quorate.api.Bytes;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Subscription;
import org.jspecify.annotations.Nullable;

/** Collects a response body up to a size limit. A larger body is aborted, and yields {@link WireReply.TooLarge}. */
final class BoundedBody implements BodySubscriber<WireReply> {
    private final ResponseInfo head;
    private final int maxBytes;
    private final long announcedBytes;
    private final CompletableFuture<WireReply> body = new CompletableFuture<>();
    private byte[] received = new byte[0];
    private int length;
    private @Nullable Subscription subscription;

    BoundedBody(ResponseInfo head, int maxBytes) {
        this.head = head;
        this.maxBytes = maxBytes;
        this.announcedBytes = head.headers().firstValueAsLong("Content-Length").orElse(0);
    }

    @Override
    public CompletionStage<WireReply> getBody() {
        return body;
    }

    @Override
    public void onSubscribe(Subscription given) {
        subscription = given;
        given.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        for (ByteBuffer buffer : buffers) {
            if (body.isDone()) {
                return;
            }
            if (announcedBytes > maxBytes || buffer.remaining() > maxBytes - length) {
                tooLarge();
            } else {
                append(buffer);
            }
        }
    }

    /** A body of the announced length is copied once, into an array of its size. */
    private void append(ByteBuffer buffer) {
        int end = length + buffer.remaining();
        if (end > received.length) {
            long wanted = announcedBytes >= end ? announcedBytes : Math.max(end, 2L * length);
            received = Arrays.copyOf(received, (int) Math.min(maxBytes, wanted));
        }
        buffer.get(received, length, end - length);
        length = end;
    }

    private void tooLarge() {
        if (subscription != null) {
            subscription.cancel();
        }
        body.complete(new WireReply.TooLarge(maxBytes));
    }

    @Override
    public void onError(Throwable failure) {
        body.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        body.complete(
                new WireReply.Response(head.statusCode(), head.headers()::firstValue, Bytes.wrap(received, 0, length)));
    }
}
