package io.quorate.client.call;

import io.quorate.api.Command;
import io.quorate.client.AtomicResult;
import io.quorate.client.Refusal;
import io.quorate.client.WriteResult;
import io.quorate.client.http.Header;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.protocol.BatchRequests;
import io.quorate.client.protocol.SessionHeader;
import io.quorate.client.protocol.WriteReplies;
import io.quorate.client.protocol.WriteReply;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** A single write or an atomic batch. Every attempt carries the same idempotency key or session header. */
final class RetryableWrite<T> implements Retryable<T> {
    private static final String EARLIER = "an earlier attempt may have been accepted";

    private final WireRequest request;
    private final Function<WireReply.Response, WriteReply<T>> reader;
    private final Function<Refusal, T> notApplied;
    private final WriteState<T> state;
    private final int minBodyBytes;

    private RetryableWrite(
            WireRequest request,
            Function<WireReply.Response, WriteReply<T>> reader,
            Function<Refusal, T> notApplied,
            WriteState<T> state,
            int minBodyBytes) {
        this.request = request;
        this.reader = reader;
        this.notApplied = notApplied;
        this.state = state;
        this.minBodyBytes = minBodyBytes;
    }

    /** Creates a single write, identified by an idempotency key or a {@link SessionHeader}. */
    static RetryableWrite<WriteResult> of(WireRequest plain, String writeId) {
        WireRequest request =
                plain.withHeader(SessionHeader.matches(writeId) ? Header.SESSION : Header.IDEMPOTENCY_KEY, writeId);
        return new RetryableWrite<>(
                request,
                response -> WriteReplies.single(request, response),
                WriteResult.NotApplied::new,
                new WriteState<>(writeId, WriteResult.NotApplied::new, WriteResult.Unknown::new),
                0);
    }

    /** Creates a write that an earlier call may already have applied. */
    static RetryableWrite<WriteResult> resent(WireRequest plain, String writeId) {
        RetryableWrite<WriteResult> write = of(plain, writeId);
        write.state.onInDoubt(EARLIER);
        return write;
    }

    /** Creates an atomic batch that an earlier call may already have applied. */
    static RetryableWrite<AtomicResult> atomicResent(
            WireRequest request, List<Command> commands, String idempotencyKey, LongSupplier clockMillis) {
        RetryableWrite<AtomicResult> write = atomic(request, commands, idempotencyKey, clockMillis);
        write.state.onInDoubt(EARLIER);
        return write;
    }

    /**
     * Creates an atomic batch.
     *
     * @param clockMillis the local time, in milliseconds since 1970
     */
    static RetryableWrite<AtomicResult> atomic(
            WireRequest request, List<Command> commands, String idempotencyKey, LongSupplier clockMillis) {
        return new RetryableWrite<>(
                request,
                response -> WriteReplies.atomic(commands, clockMillis.getAsLong(), response),
                AtomicResult.NotApplied::new,
                new WriteState<>(idempotencyKey, AtomicResult.NotApplied::new, AtomicResult.Unknown::new),
                BatchRequests.MAX_RESPONSE_BYTES);
    }

    @Override
    public WireRequest request() {
        return request;
    }

    @Override
    public Optional<T> onReply(WireReply reply) {
        if (reply instanceof WireReply.Response response) {
            return state.onReply(reader.apply(response));
        }
        if (reply instanceof WireReply.NotSent notSent) {
            state.onNotSent(notSent.detail());
        } else if (reply instanceof WireReply.Lost lost) {
            state.onInDoubt(lost.detail());
        } else if (reply instanceof WireReply.TooLarge tooLarge) {
            state.onInDoubt("the response to the write exceeds " + tooLarge.limitBytes() + " bytes");
        }
        return Optional.empty();
    }

    @Override
    public T finalResult() {
        return state.finalResult();
    }

    @Override
    public T rejected(Refusal why) {
        return notApplied.apply(why);
    }

    @Override
    public int maxBodyBytes(int maxResponseBytes) {
        return Math.max(maxResponseBytes, minBodyBytes);
    }
}
