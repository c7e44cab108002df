package io.quorate.client.call;

import io.quorate.client.Refusal;
import io.quorate.client.http.WireReply;
import io.quorate.client.http.WireRequest;
import io.quorate.client.protocol.BatchRequests;
import io.quorate.client.protocol.ProblemBody;
import java.util.Optional;
import java.util.function.Function;

/** A read, which has no side effects and can always be retried. */
final class RetryableRead<T> implements Retryable<T> {
    private final WireRequest request;
    private final boolean forAnyReplica;
    private final boolean isLongRunning;
    private final Function<WireReply.Response, Optional<T>> reader;
    private final Function<Refusal, T> notServed;
    private final ReadState<T> state;

    /**
     * @param forAnyReplica whether any replica may serve it
     * @param reader parses a response; returns empty for an error or a malformed response
     * @param notServed creates the result of a read that failed
     */
    RetryableRead(
            WireRequest request,
            boolean forAnyReplica,
            Function<WireReply.Response, Optional<T>> reader,
            Function<Refusal, T> notServed) {
        this(request, forAnyReplica, false, reader, notServed);
    }

    private RetryableRead(
            WireRequest request,
            boolean forAnyReplica,
            boolean isLongRunning,
            Function<WireReply.Response, Optional<T>> reader,
            Function<Refusal, T> notServed) {
        this.request = request;
        this.forAnyReplica = forAnyReplica;
        this.isLongRunning = isLongRunning;
        this.reader = reader;
        this.notServed = notServed;
        this.state = new ReadState<>(notServed);
    }

    /**
     * Creates a read that would be just as slow on another worker, so one attempt may use all of the remaining time.
     */
    static <T> RetryableRead<T> longRunning(
            WireRequest request, Function<WireReply.Response, Optional<T>> reader, Function<Refusal, T> notServed) {
        return new RetryableRead<>(request, false, true, reader, notServed);
    }

    @Override
    public WireRequest request() {
        return request;
    }

    @Override
    public Optional<T> onReply(WireReply reply) {
        if (reply instanceof WireReply.Response response) {
            return reader.apply(response).or(() -> state.onRejected(ProblemBody.refusalOf(response)));
        }
        if (reply instanceof WireReply.TooLarge tooLarge) {
            return state.onTooLarge(tooLarge.limitBytes());
        }
        if (reply instanceof WireReply.Lost lost) {
            state.onLost(lost.detail());
        } else if (reply instanceof WireReply.NotSent notSent) {
            state.onNotSent(notSent.detail());
        }
        return Optional.empty();
    }

    @Override
    public int maxBodyBytes(int maxResponseBytes) {
        boolean isBatch = request.body().isPresent();
        return isBatch ? Math.max(maxResponseBytes, BatchRequests.MAX_RESPONSE_BYTES) : maxResponseBytes;
    }

    @Override
    public T finalResult() {
        return state.finalResult();
    }

    @Override
    public T rejected(Refusal why) {
        return notServed.apply(why);
    }

    @Override
    public boolean isLongRunning() {
        return isLongRunning;
    }

    @Override
    public boolean isForAnyReplica() {
        return forAnyReplica;
    }
}
