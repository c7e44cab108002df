package io.quorate.client.call;

import io.quorate.client.http.Header;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.protocol.SessionHeader;
import io.quorate.client.protocol.WriteReply;
import java.util.Optional;
import java.util.function.Function;

/** A single write or an atomic batch. Every attempt carries the same idempotency key or session header. */
final class RetryableWrite<T> extends WriteState<T> implements Retryable<T> {
    private final WireRequest request;
    private final Function<WireReply.Response, WriteReply<T>> reader;

    /** @param writeId an idempotency key or a {@link SessionHeader} */
    RetryableWrite(PreparedWrite<T> write, String writeId) {
        super(writeId, write.notApplied(), write.unknown());
        this.request = write.request()
                .withHeader(SessionHeader.matches(writeId) ? Header.SESSION : Header.IDEMPOTENCY_KEY, writeId);
        this.reader = write.reader();
    }

    /** Marks this write as one that an earlier call may already have applied, and returns it. */
    RetryableWrite<T> resent() {
        onLost("an earlier attempt may have been accepted");
        return this;
    }

    @Override
    public WireRequest request() {
        return request;
    }

    @Override
    public Optional<T> onReply(WireReply reply) {
        return reply instanceof WireReply.Response response ? onResponse(reader.apply(response)) : onNoResponse(reply);
    }
}
