package io.quorate.client.call;

import io.quorate.api.Command;
import io.quorate.client.AtomicResult;
import io.quorate.client.Refusal;
import io.quorate.client.WriteResult;
import io.quorate.client.http.Header;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.protocol.SessionHeader;
import io.quorate.client.protocol.WriteReplies;
import io.quorate.client.protocol.WriteReply;
import io.quorate.client.transaction.CommitResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A single write or an atomic batch. Every attempt carries the same idempotency key or session header. */
final class RetryableWrite<T> implements Retryable<T> {
    private final WireRequest request;
    private final Function<WireReply.Response, WriteReply<T>> reader;
    private final WriteState<T> state;

    private RetryableWrite(
            WireRequest request, Function<WireReply.Response, WriteReply<T>> reader, WriteState<T> state) {
        this.request = request;
        this.reader = reader;
        this.state = state;
    }

    /** Creates a single write, identified by an idempotency key or a {@link SessionHeader}. */
    static RetryableWrite<WriteResult> of(WireRequest plain, String writeId) {
        WireRequest request = identified(plain, writeId);
        return new RetryableWrite<>(
                request,
                response -> WriteReplies.single(request, response),
                new WriteState<>(writeId, WriteResult.NotApplied::new, WriteResult.Unknown::new));
    }

    static RetryableWrite<AtomicResult> atomic(WireRequest request, List<Command> commands, String idempotencyKey) {
        return new RetryableWrite<>(
                request,
                response -> WriteReplies.atomic(commands, System.currentTimeMillis(), response),
                new WriteState<>(idempotencyKey, AtomicResult.NotApplied::new, AtomicResult.Unknown::new));
    }

    static RetryableWrite<CommitResult> commit(WireRequest plain, List<Command> commands, String writeId) {
        return new RetryableWrite<>(
                identified(plain, writeId),
                response -> WriteReplies.commit(commands, System.currentTimeMillis(), response),
                new WriteState<>(writeId, CommitResult.NotApplied::new, CommitResult.Unknown::new));
    }

    private static WireRequest identified(WireRequest plain, String writeId) {
        return plain.withHeader(SessionHeader.matches(writeId) ? Header.SESSION : Header.IDEMPOTENCY_KEY, writeId);
    }

    /** Marks this write as one that an earlier call may already have applied, and returns it. */
    RetryableWrite<T> resent() {
        state.onInDoubt("an earlier attempt may have been accepted");
        return this;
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
        return state.rejected(why);
    }
}
