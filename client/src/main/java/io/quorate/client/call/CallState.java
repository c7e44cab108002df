package io.quorate.client.call;

import io.quorate.api.Problem;
import io.quorate.client.Refusal;
import io.quorate.client.http.WireReply;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Tracks the errors of a call across attempts. For a call that is not safe to repeat, see {@link WriteState}. */
class CallState<T> {
    static final String DEADLINE_EXPIRED = "The deadline expired before a worker could be contacted.";

    private final Function<Refusal, T> failed;

    @Nullable Refusal last;

    /** Whether further attempts cannot change the result. For a write, the cluster then has an idempotency record. */
    boolean isSettled;

    /** @param failed creates the result of a call that has changed nothing */
    CallState(Function<Refusal, T> failed) {
        this.failed = failed;
    }

    /** Handles an attempt without a response. Returns the result, or empty if another attempt is needed. */
    Optional<T> onNoResponse(WireReply reply) {
        if (reply instanceof WireReply.TooLarge tooLarge) {
            return onTooLarge(tooLarge.limitBytes());
        }
        if (reply instanceof WireReply.Lost lost) {
            onLost(lost.detail());
        } else if (reply instanceof WireReply.NotSent notSent) {
            onNotSent(notSent.detail());
        }
        return Optional.empty();
    }

    /** No worker was reached. An earlier error is retained. */
    void onNotSent(String detail) {
        last = last == null ? Refusal.unreached(detail) : last;
    }

    /**
     * The response was lost. An earlier error from a worker is retained, because the deadline usually cuts the last
     * attempt short.
     */
    void onLost(String detail) {
        if (last == null || last.type().equals(Refusal.UNREACHED)) {
            last = Refusal.unreached(detail);
        }
    }

    Optional<T> onTooLarge(int limitBytes) {
        return onRejected(new Refusal(
                Problem.VALUE_TOO_LARGE.type(),
                false,
                "The response exceeds this client's limit of " + limitBytes
                        + " bytes. Raise maxResponseBytes, or the heap of the quorate command"
                        + " (QUORATE_JAVA_OPTS=-Xmx)."));
    }

    /** Records an error, and returns the result unless the error is retryable. */
    Optional<T> onRejected(Refusal why) {
        last = why;
        return why.retryable() ? Optional.empty() : Optional.of(finalResult());
    }

    /** Returns the result when there are no more attempts. */
    public T finalResult() {
        return rejected(last == null ? Refusal.unreached(DEADLINE_EXPIRED) : last);
    }

    /** Returns the result of a call that was never sent. */
    public T rejected(Refusal why) {
        return failed.apply(why);
    }
}
