package io.quorate.client.http;

import io.quorate.api.Bytes;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Subscription;
import org.jspecify.annotations.Nullable;

/** Collects a response body up to a size limit. A larger body is aborted, and yields {@link WireReply.TooLarge}. */
final class BoundedBody implements BodySubscriber<WireReply> {
    private final ResponseInfo head;
    private final int maxBytes;
    private final CompletableFuture<WireReply> body = new CompletableFuture<>();
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private @Nullable Subscription subscription;

    BoundedBody(ResponseInfo head, int maxBytes) {
        this.head = head;
        this.maxBytes = maxBytes;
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
            if (buffer.remaining() > maxBytes - received.size()) {
                tooLarge();
            } else {
                byte[] chunk = new byte[buffer.remaining()];
                buffer.get(chunk);
                received.writeBytes(chunk);
            }
        }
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
        body.complete(new WireReply.Response(
                head.statusCode(), head.headers()::firstValue, Bytes.wrap(received.toByteArray())));
    }
}
