package io.quorate.client.call;

import io.quorate.api.Problem;
import io.quorate.client.Refusal;
import io.quorate.client.protocol.ProblemBody;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Tracks the errors of a read, or of another call that is safe to retry, across attempts. */
final class ReadState<T> {
    static final String DEADLINE_EXPIRED = "The deadline expired before a worker could be contacted.";

    private final Function<Refusal, T> notServed;
    private @Nullable Refusal last;

    /** @param notServed creates the result of a read that failed */
    ReadState(Function<Refusal, T> notServed) {
        this.notServed = notServed;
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

    Optional<T> onMalformed() {
        return onRejected(ProblemBody.MALFORMED);
    }

    Optional<T> onTooLarge(int limitBytes) {
        return onRejected(
                new Refusal(
                        Problem.VALUE_TOO_LARGE.type(),
                        false,
                        "The response exceeds this client's limit of " + limitBytes
                                + " bytes. Raise maxResponseBytes, or the heap of the quorate command (QUORATE_JAVA_OPTS=-Xmx)."));
    }

    /** Records an error, and returns the result unless the error is retryable. */
    Optional<T> onRejected(Refusal why) {
        last = why;
        return why.retryable() ? Optional.empty() : Optional.of(finalResult());
    }

    /** Records an error after which the call is always retried. */
    Optional<T> retry(Refusal why) {
        last = why;
        return Optional.empty();
    }

    /** Returns the result when there are no more attempts. */
    T finalResult() {
        return notServed.apply(last == null ? Refusal.unreached(DEADLINE_EXPIRED) : last);
    }
}
